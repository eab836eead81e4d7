// Generated from community/src/console/routes by `npm run docs`. Do not edit.

export interface FileLink {
  readonly name: string;
  /** The media type. */
  readonly type: string;
  /** In bytes. */
  readonly size: number;
  /** Relative to the console's address; needs the token. */
  readonly url: string;
}

export interface ConsoleMethods {
  /** Lists the newest entries of the audit log, one page at a time. Scope: `read`. */
  readonly audit_list: {
    readonly params: {
      /** The `id` of the last entry of the page before. */
      readonly beforeId?: number | undefined;
    };
    readonly result: ReadonlyArray<{
      readonly id: number;
      readonly timeMs: number;
      readonly operator: string;
      /** The name of the API token, whose maker is `operator`. Empty for the page and for commands. */
      readonly token: string;
      readonly action: string;
      readonly details: string;
      /** `done`, an error code, or `started` for an action that was interrupted or still runs. */
      readonly outcome: string;
      readonly sentence: string;
    }>;
  };
  /** Lists the backups, and says whether the continuous backup is up to date. Scope: `settings` or `read`. */
  readonly backups_list: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly folder: string;
      /** If so, the backups are lost together with the community's disk. */
      readonly isOnSameDisk: boolean;
      readonly continuous?: {
        /** Why the backup is not up to date. */
        readonly problem?: {
          readonly kind: "ahead" | "behind" | "full" | "hanging" | "missing" | "taken" | "unwritable";
          readonly why: string;
        } | undefined;
        readonly bytes: number;
        readonly checkedMs: number;
        /** What the last check found and repaired. */
        readonly damage?: {
          readonly files: number;
          readonly lostPoints: number;
        } | undefined;
      } | undefined;
      readonly backups: ReadonlyArray<{
        /** The path of the file from the folder of backups. */
        readonly name: string;
        readonly madeMs: number;
        readonly bytes: number;
        readonly ageMs: number;
        readonly isInFuture: boolean;
      }>;
    };
  };
  /** Makes and checks a backup in the community's folder of backups. Scope: `settings`. */
  readonly backups_create: {
    readonly params: {
      /** Accepts an empty disk in place of the missing one. */
      readonly isNewDisk?: boolean | undefined;
    };
    readonly result: {
      /** The path of the file from the folder of backups. */
      readonly name: string;
      readonly madeMs: number;
      readonly bytes: number;
    };
  };
  /** Tests whether the members' pages answer at the public address. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly backups_reach: {
    readonly params: Record<string, never>;
    readonly result: {
      /** `local`: there is no public address. `unencrypted`: it answers, but without TLS. `other`: something else answers there. Only this machine has tried, not one outside its network. */
      readonly kind: "local" | "other" | "reachable" | "unencrypted" | "unreachable";
      readonly url: string;
      /** The system's or the server's reason, such as ENOTFOUND or HTTP 502; empty if there is none. */
      readonly reason: string;
    };
  };
  /** Counts and sums the open items by what has to happen to them next. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly bank_summary: {
    readonly params: {
      /** Only what concerns this billing run. */
      readonly run?: number | undefined;
    };
    readonly result: {
      /** Everything that members still owe, and that they are still owed. */
      readonly receivable: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      readonly payable: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      /** What a new debit or payout file would hold. */
      readonly toCollect: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      readonly toPayOut: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      /** Open, in no file, and unfit for one: paid by transfer, or lacking bank details. */
      readonly byTransfer: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      /** In a file that no statement has shown yet. */
      readonly inFile: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      readonly returned: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      readonly overdue: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      /** This and the following are of the whole community, also when a run is given. */
      readonly unmatched: number;
      /** Top-ups whose points are not yet issued. */
      readonly toIssue: {
        readonly count: number;
        /** Without a sign. */
        readonly cents: string;
      };
      /** The day of the latest entry of any statement. */
      readonly lastEntryDate?: string | undefined;
      /** After a restore, no file is created until the operator has checked the open items. */
      readonly isHeld: boolean;
    };
  };
  /** Lists the open items: what members owe, and what they are owed. Scope: `bank` or `read`. */
  readonly bank_items: {
    readonly params: {
      /** Only what concerns this billing run. */
      readonly run?: number | undefined;
    };
    readonly result: ReadonlyArray<{
      /** Of the document or opening item, PAYOUT and 16 characters, or CREDIT and the member's id. */
      readonly number: string;
      readonly kind: "credit" | "invoice" | "opening" | "payout" | "selfBilling";
      /** Of an opening item: its number as the former books wrote it. */
      readonly label: string;
      /** Only a document has one. */
      readonly run?: number | undefined;
      /** Negative for the other centre of a tie. */
      readonly member: number;
      readonly memberNumber: string;
      readonly name: string;
      /** Positive where the member pays. */
      readonly cents: string;
      readonly currency: string;
      readonly reference: string;
      readonly date: string;
      readonly dueDate: string;
      readonly ageDays: number;
      /** False while the member has not been given the document. */
      readonly isSent: boolean;
      readonly sentMs?: number | undefined;
      readonly state: "inFile" | "open" | "overdue" | "returned";
      /** The bank's reason for a return, such as AM04; may be empty. */
      readonly returnCode: string;
      readonly hindrance?: "address" | "closed" | "currency" | "erased" | "iban" | "lapsed" | "mandate" | "netted" | "notSepa" | "outdated" | "owes" | "ownAddress" | "revoked" | "suspended" | "transfer" | "unassigned" | "unsent" | undefined;
      /** What is left of `cents` after the set-off that the next file or reminder makes. */
      readonly fileCents: string;
      /** The highest level of a reminder that named it; 0 without one. */
      readonly reminderLevel: number;
    }>;
  };
  /** Allows bank files again after a restore, once the open items were checked. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly bank_hold_lift: {
    readonly params: Record<string, never>;
    readonly result: null;
  };
  /** Books cash, a write-off or a set-off on an open item. Scope: `bank`. */
  readonly bank_settle: {
    readonly params: {
      /** The `number` of an open item. */
      readonly number: string | string;
      readonly kind: "cash" | "writeOff" | "offset";
      /** In cents, without a sign. Default: all that is open. */
      readonly cents?: string | undefined;
    };
    readonly result: null;
  };
  /** Searches the booked bank entries and manual bookings. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly bank_bookings: {
    readonly params: {
      readonly search: string;
    };
    readonly result: ReadonlyArray<{
      /** The id of a bank entry, or the source of a manual booking. */
      readonly id: string | number;
      readonly date: string;
      readonly cents: string;
      readonly name: string;
      /** The items that it paid, separated by commas; empty for a whole file. */
      readonly numbers: string;
      readonly state: "batch" | "booked" | "cash" | "charges" | "due" | "duplicate" | "ignored" | "issued" | "offset" | "points" | "returned" | "split" | "writeOff";
    }>;
  };
  /** Issues the points for top-ups that the bank has booked, and returns their count. Scope: `bank` and `sensitive`. */
  readonly bank_topups_issue: {
    readonly params: Record<string, never>;
    readonly result: number;
  };
  /** Counts and sums the members' open requests for a payout of points. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly bank_requests: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly count: number;
      /** Without a sign. */
      readonly cents: string;
    };
  };
  /** Redeems the points of all payout requests, which become open items. Scope: `bank` and `sensitive`. */
  readonly bank_requests_accept: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly count: number;
      /** Without a sign. */
      readonly cents: string;
    };
  };
  /** Exports the ledger's entries of a span of days for an accountant. Scope: `bank` or `read`. */
  readonly bank_journal: {
    readonly params: {
      /** The first day. */
      readonly from: string;
      /** The last day, which is included. */
      readonly to: string;
      readonly format: "csv" | "xlsx";
      readonly language: "en" | "de" | "zh";
    };
    readonly result: FileLink;
  };
  /** Reads a bank statement and books its payments, each only once. Scope: `bank`. */
  readonly bank_import: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload: string;
      /** Confirms that an unknown account in the file is the community's. */
      readonly isOwnAccount?: boolean | undefined;
    };
    readonly result: {
      /** Each payment of the file is counted once. */
      readonly counts: {
        readonly booked: number;
        readonly known: number;
        readonly notBooked: number;
        readonly otherAccount: number;
        readonly otherCurrency: number;
        readonly rejected: number;
        readonly repeatedFile: number;
        readonly returned: number;
        readonly topups: number;
        readonly unclear: number;
        readonly unconfirmed: number;
        readonly unknownOrder: number;
        readonly unmatched: number;
      };
      /** The lines of the `unclear` rows of a CSV export. */
      readonly unclearLines: ReadonlyArray<number>;
      /** The accounts whose statements were left out. */
      readonly otherAccounts: ReadonlyArray<string>;
    };
  };
  /** Compares each bank account's balance in the ledger with its last statement. Scope: `bank` or `read`. */
  readonly bank_balances: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly account: number;
      readonly iban: string;
      /** The day and closing balance of the last statement; absent before the first. */
      readonly date?: string | undefined;
      readonly bankCents?: string | undefined;
      readonly ledgerCents: string;
      /** Booked from notifications and CSV exports of later days. */
      readonly provisionalCents: string;
      /** The ledger's balance without the provisional entries, less the bank's. */
      readonly differenceCents: string;
      /** The part of the difference for which no gap accounts. */
      readonly unexplainedCents: string;
      readonly gaps: ReadonlyArray<{
        /** The id of the statement that follows it. */
        readonly statement: number;
        /** The last day of the statement before it, and the first of that after it. */
        readonly after: string;
        readonly before: string;
        /** By how much the missing statements changed the balance. */
        readonly cents: string;
        readonly numbers?: ReadonlyArray<number> | undefined;
        readonly isAccepted: boolean;
      }>;
      readonly isRemovable: boolean;
    }>;
  };
  /** Does without the statements that are missing before one, or takes that back. Scope: `bank`. Not stable: a release may change it. */
  readonly bank_gap_accept: {
    readonly params: {
      /** The `statement` of a gap in `bank_balances`. */
      readonly statement: number;
      readonly isAccepted: boolean;
    };
    readonly result: null;
  };
  /** Takes back all that was read of an account that is not the community's. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly bank_account_remove: {
    readonly params: {
      readonly id: number;
    };
    readonly result: null;
  };
  /** Lists the bank entries that wait to be assigned, with suggestions. Scope: `bank` or `read`. */
  readonly bank_unmatched: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly date: string;
      readonly reason: "amount" | "batch" | "charges" | "chosen" | "erased" | "gap" | "issued" | "notOnStatement" | "paid" | "part" | "partial" | "points" | "repeat" | "reversal" | "several" | "undone" | "unknown";
      /** It may repeat another entry, and can be dismissed. */
      readonly mayBeRepeat: boolean;
      /** The entry from which the operator split it. */
      readonly splitFrom?: number | undefined;
      readonly suggestions: ReadonlyArray<{
        readonly target: {
          readonly kind: "document";
          readonly number: string;
        } | {
          readonly kind: "batch";
          readonly batch: number;
        } | {
          readonly kind: "order";
          readonly endToEndId: string;
        } | {
          readonly kind: "member" | "points" | "topup";
          readonly member: number;
        } | {
          readonly kind: "charges" | "duplicate" | "ignore";
        };
        /** The member's; empty for a file. */
        readonly name: string;
        /** Of the item or the order. */
        readonly number?: string | undefined;
        /** What is open of the item, or the amount of the order. */
        readonly cents?: string | undefined;
      }>;
      /** Positive: money came in. */
      readonly cents: string;
      /** Of the other party. */
      readonly name: string;
      readonly iban: string;
      readonly text: string;
      readonly id: number;
    }>;
  };
  /** Searches what a bank entry could be assigned to. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly bank_targets: {
    readonly params: {
      readonly entry: number;
      readonly search: string;
    };
    readonly result: ReadonlyArray<{
      readonly target: {
        readonly kind: "document";
        readonly number: string;
      } | {
        readonly kind: "batch";
        readonly batch: number;
      } | {
        readonly kind: "order";
        readonly endToEndId: string;
      } | {
        readonly kind: "member" | "points" | "topup";
        readonly member: number;
      } | {
        readonly kind: "charges" | "duplicate" | "ignore";
      };
      /** The member's; empty for a file. */
      readonly name: string;
      /** Of the item or the order. */
      readonly number?: string | undefined;
      /** What is open of the item, or the amount of the order. */
      readonly cents?: string | undefined;
    }>;
  };
  /** Assigns bank entries to a document, a file, an order, a member or an account. Scope: `bank`. */
  readonly bank_assign: {
    readonly params: {
      /** The ids from `bank_unmatched`. */
      readonly entries: ReadonlyArray<number>;
      readonly target: {
        readonly kind: "document";
        readonly number: string;
      } | {
        readonly kind: "batch";
        readonly batch: number;
      } | {
        readonly kind: "order";
        readonly endToEndId: string;
      } | {
        readonly kind: "member" | "topup" | "points";
        readonly member: number;
      } | {
        readonly kind: "charges" | "ignore" | "duplicate";
      };
    };
    readonly result: null;
  };
  /** Splits an unassigned bank entry, and returns the ids of its parts. Scope: `bank`. Not stable: a release may change it. */
  readonly bank_split: {
    readonly params: {
      readonly entry: number;
      /** The parts in cents, which add up to the entry. Positive: money came in. */
      readonly cents: ReadonlyArray<string>;
    };
    readonly result: ReadonlyArray<number>;
  };
  /** Takes back the assignment of a bank entry, or a manual booking. Scope: `bank`. */
  readonly bank_undo: {
    readonly params: {
      /** The `id` of a bank entry, or of a manual booking in `bank_bookings`. */
      readonly id: number | string;
    };
    readonly result: null;
  };
  /** Searches the single debits and payouts of the bank files. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly bank_orders: {
    readonly params: {
      readonly search: string;
    };
    readonly result: ReadonlyArray<{
      /** The member's. */
      readonly name: string;
      readonly date: string;
      /** `missing`: a statement has shown other orders of its file, or the file was confirmed by hand and the statements of its days lack it. `marked`: returned, by no entry. */
      readonly state: "executed" | "marked" | "missing" | "pending" | "rejected" | "returned";
      readonly endToEndId: string;
      /** The number of a document or of a requested payout. */
      readonly item: string;
      /** Positive for a direct debit. */
      readonly cents: string;
      /** The bank's reason for a return, such as AM04; may be empty. */
      readonly returnCode: string;
    }>;
  };
  /** Marks a debit or payout as returned, or takes that back. Scope: `bank`. Not stable: a release may change it. */
  readonly bank_order_mark: {
    readonly params: {
      readonly endToEndId: string;
      readonly isReturned: boolean;
      /** The bank's reason, such as AM04. */
      readonly code?: string | undefined;
    };
    readonly result: null;
  };
  /** Shows what a new debit or payout file would hold, and what it would leave out. Scope: `bank` or `read`. */
  readonly bank_plan: {
    readonly params: {
      readonly kind: "debit" | "payout";
      /** Only what concerns this billing run. */
      readonly run?: number | undefined;
      /** Also debits invoices that asked for a transfer, if there is a mandate now. */
      readonly includesTransfers?: boolean | undefined;
      /** Leaves out the debits of unsent invoices, which otherwise count as sent today. */
      readonly waitsForNotice?: boolean | undefined;
    };
    readonly result: {
      readonly count: number;
      /** Without a sign. */
      readonly cents: string;
      /** Each has a `hindrance`. */
      readonly leftOut: ReadonlyArray<{
        /** Of the document or opening item, PAYOUT and 16 characters, or CREDIT and the member's id. */
        readonly number: string;
        readonly kind: "credit" | "invoice" | "opening" | "payout" | "selfBilling";
        /** Of an opening item: its number as the former books wrote it. */
        readonly label: string;
        /** Only a document has one. */
        readonly run?: number | undefined;
        /** Negative for the other centre of a tie. */
        readonly member: number;
        readonly memberNumber: string;
        readonly name: string;
        /** Positive where the member pays. */
        readonly cents: string;
        readonly currency: string;
        readonly reference: string;
        readonly date: string;
        readonly dueDate: string;
        readonly ageDays: number;
        /** False while the member has not been given the document. */
        readonly isSent: boolean;
        readonly sentMs?: number | undefined;
        readonly state: "inFile" | "open" | "overdue" | "returned";
        /** The bank's reason for a return, such as AM04; may be empty. */
        readonly returnCode: string;
        readonly hindrance?: "address" | "closed" | "currency" | "erased" | "iban" | "lapsed" | "mandate" | "netted" | "notSepa" | "outdated" | "owes" | "ownAddress" | "revoked" | "suspended" | "transfer" | "unassigned" | "unsent" | undefined;
        /** What is left of `cents` after the set-off that the next file or reminder makes. */
        readonly fileCents: string;
        /** The highest level of a reminder that named it; 0 without one. */
        readonly reminderLevel: number;
      }>;
      /** What the community's settings lack. */
      readonly missing: ReadonlyArray<"creditorId" | "iban">;
      /** The register was restored, and the operator has not yet compared it with the bank account. */
      readonly isHeld: boolean;
      /** Such as a missing statement, which may hold payments and returns of any member. */
      readonly obstacles: ReadonlyArray<string>;
      /** No debit comes before the notice that its invoice gave has passed. */
      readonly earliestDate: string;
      /** Payouts follow the debits that bring their money. */
      readonly proposedDate: string;
      readonly retries: number;
    };
  };
  /** Says whether a member's invoices and credit notes are set off. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly bank_netting: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly isOn: boolean;
    };
  };
  /** Turns the set-off of invoices against credit notes on or off. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly bank_setNetting: {
    readonly params: {
      readonly isOn: boolean;
    };
    readonly result: null;
  };
  /** Lists the debit and payout files, newest first. Scope: `bank` or `read`. */
  readonly bank_files: {
    readonly params: {
      /** Only what concerns this billing run. */
      readonly run?: number | undefined;
    };
    readonly result: ReadonlyArray<{
      readonly id: number;
      readonly kind: "debit" | "payout";
      /** Of collection or execution. */
      readonly date: string;
      readonly count: number;
      /** Without a sign. */
      readonly cents: string;
      readonly pending: number;
      readonly returned: number;
      /** Pending orders whose item was cancelled or settled after the file was made. */
      readonly outdated: number;
      /** `confirmed`: by hand, without a statement. */
      readonly state: "booked" | "cancelled" | "confirmed" | "pending";
    }>;
  };
  /** Puts the open items that are in no file yet into a new SEPA debit or payout file. Scope: `bank` and, for some parameters, `sensitive`. */
  readonly bank_file_create: {
    readonly params: {
      readonly kind: "debit" | "payout";
      /** Only what concerns this billing run. */
      readonly run?: number | undefined;
      /** Also debits invoices that asked for a transfer, if there is a mandate now. */
      readonly includesTransfers?: boolean | undefined;
      /** Leaves out the debits of unsent invoices, which otherwise count as sent today. */
      readonly waitsForNotice?: boolean | undefined;
      /** Of collection or execution. Default: `proposedDate` of `bank_plan`. */
      readonly date?: string | undefined;
      /** Only the open item of this `number`. */
      readonly item?: string | undefined;
      /** Goes ahead despite `obstacles`, such as a missing bank statement. */
      readonly acceptsObstacles?: boolean | undefined;
    };
    readonly result: {
      readonly id: number;
      readonly kind: "debit" | "payout";
      /** Of collection or execution. */
      readonly date: string;
      readonly count: number;
      /** Without a sign. */
      readonly cents: string;
      readonly pending: number;
      readonly returned: number;
      /** Pending orders whose item was cancelled or settled after the file was made. */
      readonly outdated: number;
      /** `confirmed`: by hand, without a statement. */
      readonly state: "booked" | "cancelled" | "confirmed" | "pending";
      /** A name for the file, such as debits-2026-05-18-1.xml. */
      readonly name: string;
      readonly leftOut: ReadonlyArray<{
        /** Of the document or opening item, PAYOUT and 16 characters, or CREDIT and the member's id. */
        readonly number: string;
        readonly kind: "credit" | "invoice" | "opening" | "payout" | "selfBilling";
        /** Of an opening item: its number as the former books wrote it. */
        readonly label: string;
        /** Only a document has one. */
        readonly run?: number | undefined;
        /** Negative for the other centre of a tie. */
        readonly member: number;
        readonly memberNumber: string;
        readonly name: string;
        /** Positive where the member pays. */
        readonly cents: string;
        readonly currency: string;
        readonly reference: string;
        readonly date: string;
        readonly dueDate: string;
        readonly ageDays: number;
        /** False while the member has not been given the document. */
        readonly isSent: boolean;
        readonly sentMs?: number | undefined;
        readonly state: "inFile" | "open" | "overdue" | "returned";
        /** The bank's reason for a return, such as AM04; may be empty. */
        readonly returnCode: string;
        readonly hindrance?: "address" | "closed" | "currency" | "erased" | "iban" | "lapsed" | "mandate" | "netted" | "notSepa" | "outdated" | "owes" | "ownAddress" | "revoked" | "suspended" | "transfer" | "unassigned" | "unsent" | undefined;
        /** What is left of `cents` after the set-off that the next file or reminder makes. */
        readonly fileCents: string;
        /** The highest level of a reminder that named it; 0 without one. */
        readonly reminderLevel: number;
      }>;
    };
  };
  /** Returns a SEPA file for the bank, with the same bytes every time. Scope: `bank`. */
  readonly bank_file_download: {
    readonly params: {
      /** The `id` of a bank file. */
      readonly id: number;
    };
    readonly result: FileLink;
  };
  /** Cancels a file that the bank has not executed, which frees its items. Scope: `bank`. */
  readonly bank_file_cancel: {
    readonly params: {
      /** The `id` of a bank file. */
      readonly id: number;
    };
    readonly result: null;
  };
  /** Books a file as executed without a statement, or takes that back. Scope: `bank`. */
  readonly bank_file_confirm: {
    readonly params: {
      /** The `id` of a bank file. */
      readonly id: number;
      readonly isExecuted: boolean;
    };
    readonly result: null;
  };
  /** Lists the billing runs, and names the period that is billed next. Scope: `billing` or `read`. */
  readonly billing_runs: {
    readonly params: {
      readonly onlyNewest?: boolean | undefined;
    };
    readonly result: {
      /** Newest first. */
      readonly runs: ReadonlyArray<{
        readonly run: number;
        readonly from: string;
        readonly to: string;
        /** Of its documents. */
        readonly date: string;
        readonly stage: "closed" | "frozen" | "released";
        /** Present if it was taken from the chain, without documents. */
        readonly adoption?: {
          readonly run: number;
          /** `lost`: the members have its documents, so its days count as billed. `unsent`: they never got them. `abandoned`: it has none. The next close bills the days of the last two as corrections. */
          readonly kind: "abandoned" | "lost" | "unsent";
          /** How many invoices and corrections the chain counts. */
          readonly bills: number;
          /** Whether the register knows what each member was billed, from which a correction starts. */
          readonly isCorrectable: boolean;
          /** It corrected earlier runs in an unknown way, so those cannot be corrected any more. */
          readonly hasUnknownCorrections: boolean;
        } | undefined;
        /** What the adoption means for the operator. */
        readonly notes: ReadonlyArray<string>;
        readonly documents: number;
        readonly states: {
          readonly closed: number;
          readonly corrected: number;
          readonly overdue: number;
          readonly paid: number;
          readonly sent: number;
        };
        readonly mails: {
          readonly failed: number;
          readonly handedOver: number;
          readonly mailed: number;
          readonly needless: number;
          readonly print: number;
          readonly uncertain: number;
          readonly waiting: number;
        };
        /** Gross sums. As everywhere, what members get is negative. */
        readonly chargesCents: string;
        readonly creditsCents: string;
        /** What is still open, each as a positive amount. */
        readonly toCollectCents: string;
        readonly toPayOutCents: string;
      }>;
      /** The open days of the oldest open period; absent while a `sharing` market has no values. */
      readonly next?: {
        readonly month: string;
        readonly from: string;
        readonly to: string;
        readonly isOver: boolean;
      } | undefined;
      /** A run whose close was interrupted. A close without a month finishes it. */
      readonly interrupted?: number | undefined;
      /** Closed runs that wait for a backup. Any backup, or a close without a month, releases them. */
      readonly held: ReadonlyArray<number>;
      readonly onChain: {
        /** `date` is the likeliest date of the invoices. */
        readonly closed: ReadonlyArray<{
          readonly run: number;
          readonly from: string;
          readonly to: string;
          readonly date: string;
          readonly mayBeSent: boolean;
        }>;
        /** The published days of a close that was interrupted. */
        readonly open?: {
          readonly run: number;
          readonly from: string;
          readonly to: string;
        } | undefined;
      };
    };
  };
  /** Computes what a close would issue, with its obstacles and questions. Scope: `billing` or `read`. */
  readonly billing_preview: {
    readonly params: {
      /** Such as 2026-04. Give this or `to`. */
      readonly month?: string | undefined;
      /** The last day to bill. */
      readonly to?: string | undefined;
      /** Lets the first run begin later than the first values. */
      readonly from?: string | undefined;
    };
    readonly result: {
      readonly from: string;
      /** While the days asked for have not ended, the last one with values. */
      readonly to: string;
      readonly currency: string;
      readonly rows: ReadonlyArray<{
        /** The member's `id`. */
        readonly member: number;
        readonly number: string;
        readonly name: string;
        readonly hasMail: boolean;
        /** A preview PDF is asked for by its place in this list. */
        readonly documents: ReadonlyArray<{
          /** `charges`: the community sells. `credits`: the member sells; the community bills itself. */
          readonly side: "charges" | "credits";
          /** `fees`: it has fees of the register's list and free lines, which no proof covers. */
          readonly source?: "fees" | undefined;
          readonly grossCents: string;
          readonly isCorrection: boolean;
          readonly means: "debit" | "none" | "payout" | "transfer";
        }>;
        readonly warnings: ReadonlyArray<"noAddress" | "noIban" | "noName" | "noVatId" | "notRegistered">;
        readonly chargesCents: string;
        readonly creditsCents: string;
        readonly correctionCents: string;
        /** The sum of those three. */
        readonly totalCents: string;
        readonly prepaidCents: string;
        readonly dueCents: string;
        readonly arrearsCents: string;
        /** Energy from and to neighbours. */
        readonly boughtWh: number;
        readonly soldWh: number;
      }>;
      readonly sums: {
        readonly chargesCents: string;
        readonly creditsCents: string;
        readonly correctionCents: string;
        /** The sum of those three. */
        readonly totalCents: string;
        readonly prepaidCents: string;
        readonly dueCents: string;
        readonly arrearsCents: string;
        /** Energy from and to neighbours. */
        readonly boughtWh: number;
        readonly soldWh: number;
      };
      readonly findings: ReadonlyArray<{
        /** `estimated` is of prepaid markets; docs/operators/sharing.md explains the others. */
        readonly kind: "estimated" | "exposed" | "finer" | "gap" | "partial" | "provisional" | "recomputed" | "unreconciled";
        /** The holder's `id` and name. `exposed` has no holder and no point. */
        readonly member?: number | undefined;
        readonly name: string;
        readonly point: string;
        readonly direction?: "consumption" | "generation" | undefined;
        /** The first and the last day concerned. */
        readonly from: string;
        readonly to: string;
        readonly intervals: number;
      }>;
      readonly differences: ReadonlyArray<{
        /** The member's number. */
        readonly member: string;
        readonly name: string;
        readonly direction: "consumption" | "generation";
        readonly cause: "adjusted" | "closedKey" | "incomplete" | "otherKey";
        /** Whether it concerns days of earlier runs. */
        readonly isClosed: boolean;
        /** Both sums cover the intervals with a booked share; of closed days, only days that differ. */
        readonly billedMicroKwh: string;
        readonly bookedMicroKwh: string;
        /** How many values differ by more than rounding, and the first and last day that has one. */
        readonly intervals: number;
        readonly from: string;
        readonly to: string;
      }>;
      readonly communityWarnings: ReadonlyArray<"noAddress" | "noCountry" | "noIban" | "noVatId">;
      readonly defects: ReadonlyArray<"invalidEInvoice" | "qrIban" | "swissAddress">;
      readonly obstacles: ReadonlyArray<"difference" | "earlierOpen" | "gap" | "interrupted" | "noName" | "notOver" | "provisional">;
      readonly questions: ReadonlyArray<{
        readonly kind: "noAddress" | "price";
        readonly text: string;
      }>;
      /** A close that is given it issues these documents or none. */
      readonly hash: string;
    };
  };
  /** Prints one member's document as a close would issue it. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly billing_previewPdf: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      /** Such as 2026-04. Give this or `to`. */
      readonly month?: string | undefined;
      /** The last day to bill. */
      readonly to?: string | undefined;
      /** Lets the first run begin later than the first values. */
      readonly from?: string | undefined;
      /** The index in the member's `documents` of the preview. */
      readonly place?: number | undefined;
    };
    readonly result: FileLink;
  };
  /** Closes a period and issues its documents; a closed period stays as it is. Scope: `billing` and, for some parameters, `sensitive`. */
  readonly billing_close: {
    readonly params: {
      /** Such as 2026-04. Give this or `to`. */
      readonly month?: string | undefined;
      /** The last day to bill. */
      readonly to?: string | undefined;
      /** Lets the first run begin later than the first values. */
      readonly from?: string | undefined;
      /** The date of the documents. Default: today. */
      readonly date?: string | undefined;
      /** Closes despite the obstacle `gap`: missing values. */
      readonly allowGaps?: boolean | undefined;
      /** Closes despite the obstacle `provisional`. */
      readonly allowProvisional?: boolean | undefined;
      /** Closes although shares differ from the DSO's. */
      readonly allowDifferences?: boolean | undefined;
      /** The `hash` of a preview: accepts its `questions`, and issues its documents or none. */
      readonly previewHash?: string | undefined;
    };
    readonly result: {
      /** Why the backup failed. The run is closed, but nothing can be sent until one succeeds. */
      readonly backupError?: string | undefined;
      readonly run: number;
      readonly from: string;
      readonly to: string;
      /** Of its documents. */
      readonly date: string;
      readonly stage: "closed" | "frozen" | "released";
      /** Present if it was taken from the chain, without documents. */
      readonly adoption?: {
        readonly run: number;
        /** `lost`: the members have its documents, so its days count as billed. `unsent`: they never got them. `abandoned`: it has none. The next close bills the days of the last two as corrections. */
        readonly kind: "abandoned" | "lost" | "unsent";
        /** How many invoices and corrections the chain counts. */
        readonly bills: number;
        /** Whether the register knows what each member was billed, from which a correction starts. */
        readonly isCorrectable: boolean;
        /** It corrected earlier runs in an unknown way, so those cannot be corrected any more. */
        readonly hasUnknownCorrections: boolean;
      } | undefined;
      /** What the adoption means for the operator. */
      readonly notes: ReadonlyArray<string>;
      readonly documents: number;
      readonly states: {
        readonly closed: number;
        readonly corrected: number;
        readonly overdue: number;
        readonly paid: number;
        readonly sent: number;
      };
      readonly mails: {
        readonly failed: number;
        readonly handedOver: number;
        readonly mailed: number;
        readonly needless: number;
        readonly print: number;
        readonly uncertain: number;
        readonly waiting: number;
      };
      /** Gross sums. As everywhere, what members get is negative. */
      readonly chargesCents: string;
      readonly creditsCents: string;
      /** What is still open, each as a positive amount. */
      readonly toCollectCents: string;
      readonly toPayOutCents: string;
      /** `resumed`: an interrupted close was finished. `unchanged`: the run had been closed before. */
      readonly outcome: "closed" | "resumed" | "unchanged";
    };
  };
  /** Adopts the closed runs that the chain has and a restored register lacks. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly billing_adopt: {
    readonly params: {
      /** The first run whose documents never reached the members. */
      readonly unsentFrom?: number | "none" | undefined;
    };
    readonly result: ReadonlyArray<{
      readonly run: number;
      /** `lost`: the members have its documents, so its days count as billed. `unsent`: they never got them. `abandoned`: it has none. The next close bills the days of the last two as corrections. */
      readonly kind: "abandoned" | "lost" | "unsent";
      /** How many invoices and corrections the chain counts. */
      readonly bills: number;
      /** Whether the register knows what each member was billed, from which a correction starts. */
      readonly isCorrectable: boolean;
      /** It corrected earlier runs in an unknown way, so those cannot be corrected any more. */
      readonly hasUnknownCorrections: boolean;
    }>;
  };
  /** Gives up the run whose close was interrupted. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly billing_abandon: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly run: number;
      /** `lost`: the members have its documents, so its days count as billed. `unsent`: they never got them. `abandoned`: it has none. The next close bills the days of the last two as corrections. */
      readonly kind: "abandoned" | "lost" | "unsent";
      /** How many invoices and corrections the chain counts. */
      readonly bills: number;
      /** Whether the register knows what each member was billed, from which a correction starts. */
      readonly isCorrectable: boolean;
      /** It corrected earlier runs in an unknown way, so those cannot be corrected any more. */
      readonly hasUnknownCorrections: boolean;
    }>;
  };
  /** Lists the issued invoices and credit notes, with their payment and mail state. Scope: `billing` or `read`. */
  readonly billing_documents: {
    readonly params: {
      readonly run?: number | undefined;
      /** The member's `id`, not the member number. */
      readonly member?: number | undefined;
      /** Only documents that are not settled. */
      readonly isOpen?: boolean | undefined;
    };
    readonly result: ReadonlyArray<{
      /** The member's `id`; number and name are those on the document. */
      readonly member: number;
      readonly memberNumber: string;
      readonly name: string;
      readonly openCents: string;
      readonly means: "debit" | "none" | "payout" | "transfer";
      readonly state: "closed" | "corrected" | "overdue" | "paid" | "sent";
      readonly corrects: ReadonlyArray<string>;
      readonly correctedBy: ReadonlyArray<string>;
      /** Of a cancellation: its original. Of an original: its cancellation. */
      readonly cancels?: string | undefined;
      readonly cancelledBy?: string | undefined;
      /** The cancelled documents in whose place it stands. */
      readonly replaces: ReadonlyArray<string>;
      readonly mail: "failed" | "handedOver" | "mailed" | "needless" | "print" | "uncertain" | "waiting";
      /** Why a mail failed or is uncertain: an SMTP code such as 550, an error code, or `restored`. */
      readonly mailReason: string;
      /** The highest level of a reminder that named it; 0 without one. */
      readonly reminderLevel: number;
      readonly sentMs?: number | undefined;
      /** At most 20 characters of A-Z, 0-9 and `-`. A preview has the empty string. */
      readonly number: string;
      readonly run: number;
      /** `charges`: the community sells. `credits`: the member sells; the community bills itself. */
      readonly side: "charges" | "credits";
      readonly date: string;
      readonly dueDate: string;
      readonly grossCents: string;
      /** `grossCents` less `prepaidCents`. */
      readonly dueCents: string;
    }>;
  };
  /** Returns the PDF of an issued document. Scope: `billing` or `read`. */
  readonly billing_pdf: {
    readonly params: {
      readonly number: string;
    };
    readonly result: FileLink;
  };
  /** Returns the PDFs of a run as a ZIP archive. Scope: `billing` or `read`. */
  readonly billing_zip: {
    readonly params: {
      readonly run: number;
      /** Only the documents of members without a mail address. */
      readonly toPrint?: boolean | undefined;
    };
    readonly result: FileLink;
  };
  /** Records that documents were handed over, or that an uncertain mail arrived. Scope: `billing`. */
  readonly billing_markSent: {
    readonly params: {
      readonly numbers: ReadonlyArray<string>;
    };
    readonly result: null;
  };
  /** Returns the VAT rates of a prepaid market. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly billing_terms: {
    readonly params: Record<string, never>;
    readonly result: {
      /** The community's VAT: included in what the chain charges. */
      readonly vatPercent: string;
      /** Added to what a member who is liable for VAT sells. */
      readonly creditVatPercent: string;
    };
  };
  /** Sets the VAT rates of a prepaid market. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly billing_setTerms: {
    readonly params: {
      /** In percent, such as "20". */
      readonly vatPercent: string;
      /** In percent, such as "20". */
      readonly creditVatPercent: string;
    };
    readonly result: {
      /** The community's VAT: included in what the chain charges. */
      readonly vatPercent: string;
      /** Added to what a member who is liable for VAT sells. */
      readonly creditVatPercent: string;
    };
  };
  /** Says whether the machine's date agrees with the chain. Scope: `read`. Not stable: a release may change it. */
  readonly clock_get: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly isUnconfirmed: boolean;
      readonly isChainAhead: boolean;
      readonly today: string;
      readonly blockDay: string;
    };
  };
  /** Confirms today's date after the machine's clock has jumped. Scope: `settings`. Not stable: a release may change it. */
  readonly clock_confirm: {
    readonly params: {
      readonly day: string;
    };
    readonly result: Record<string, never>;
  };
  /** Says how complete the meter data of a month are, by day and by member. Scope: `data` or `read`. */
  readonly data_summary: {
    readonly params: {
      /** Such as 2026-04. */
      readonly month?: string | undefined;
    };
    readonly result: {
      /** As 2026-04. */
      readonly month: string;
      readonly days: ReadonlyArray<{
        readonly day: string;
        /** The worst of any interval; `none` where no values are expected, or not yet. */
        readonly grade: "complete" | "missing" | "none" | "provisional" | "substitute";
        readonly isClosed: boolean;
        /** How many members have a value of that grade. */
        readonly members: number;
      }>;
      /** The days for which values are expected, and those without missing or provisional ones. */
      readonly dueDays: number;
      readonly completeDays: number;
      /** The members whose values keep an open day from being closed. */
      readonly gaps: ReadonlyArray<{
        /** The member's `id`. */
        readonly member: number;
        readonly number: string;
        readonly name: string;
        readonly missingDays: number;
        readonly provisionalDays: number;
      }>;
      /** The members whose values or points have changed on closed days, in any month. */
      readonly corrections: ReadonlyArray<{
        /** The member's `id`. */
        readonly member: number;
        readonly number: string;
        readonly name: string;
        readonly days: number;
        readonly from: string;
        readonly to: string;
      }>;
    };
  };
  /** Says how complete each metering point's values of one day are. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_day: {
    readonly params: {
      readonly day: string;
    };
    readonly result: {
      readonly intervals: number;
      readonly points: ReadonlyArray<{
        readonly grade: "complete" | "missing" | "provisional" | "substitute";
        /** How many of the day's intervals have that grade. */
        readonly intervals: number;
        /** The member's `id`. */
        readonly member: number;
        readonly number: string;
        readonly name: string;
        /** As printed. */
        readonly id: string;
        readonly direction: "consumption" | "generation";
      }>;
    };
  };
  /** Imports meter data; a file that is refused or has questions is not stored. Scope: `data`. */
  readonly data_import: {
    readonly params: {
      /** The ids of uploaded files. */
      readonly uploads: ReadonlyArray<string>;
      /** One file of an archive, as an earlier result names it. */
      readonly only?: string | undefined;
      /** Answers to the files' questions. */
      readonly reading?: {
        /** Of local times in a fixed format, such as Europe/Vienna. */
        readonly timezone?: string | undefined;
        readonly dates?: "dmy" | "mdy" | undefined;
        /** How to read a table, with the keys of a profile. */
        readonly mapping?: {
          readonly columns: ReadonlyArray<{
            readonly title: string | ReadonlyArray<string>;
            readonly position?: number | undefined;
            readonly holds: "ignored" | "time" | "date" | "end" | "period" | "length" | "point" | "home" | "label" | "unit" | "multiplier" | "quality" | "consumption" | "generation" | "net" | "energy";
            readonly optional?: boolean | undefined;
            readonly home?: string | undefined;
            readonly unit?: "kWh" | "Wh" | "MWh" | "kW" | "W" | undefined;
            readonly quantity?: "metered" | "shared" | "residual" | "household" | undefined;
            readonly part?: "tariff" | "phase" | undefined;
            readonly negated?: boolean | undefined;
          }>;
          readonly labels?: ReadonlyArray<{
            readonly text: string | ReadonlyArray<string>;
            readonly holds?: "consumption" | "generation" | "net" | "ignored" | undefined;
            readonly unit?: "kWh" | "Wh" | "MWh" | "kW" | "W" | undefined;
            readonly quantity?: "metered" | "shared" | "residual" | "household" | undefined;
            readonly part?: "tariff" | "phase" | undefined;
            readonly negated?: boolean | undefined;
          }> | undefined;
          readonly from?: {
            readonly point?: {
              readonly below: string | ReadonlyArray<string>;
            } | {
              readonly after: string | ReadonlyArray<string>;
            } | {
              readonly rowsUp: number;
            } | undefined;
            readonly label?: {
              readonly below: string | ReadonlyArray<string>;
            } | {
              readonly after: string | ReadonlyArray<string>;
            } | {
              readonly rowsUp: number;
            } | undefined;
            readonly unit?: {
              readonly below: string | ReadonlyArray<string>;
            } | {
              readonly after: string | ReadonlyArray<string>;
            } | {
              readonly rowsUp: number;
            } | undefined;
            readonly multiplier?: {
              readonly below: string | ReadonlyArray<string>;
            } | {
              readonly after: string | ReadonlyArray<string>;
            } | {
              readonly rowsUp: number;
            } | undefined;
          } | undefined;
          readonly above?: ReadonlyArray<string> | undefined;
          readonly sheet?: string | ReadonlyArray<string> | undefined;
          readonly direction?: "point" | undefined;
          readonly header?: boolean | undefined;
          readonly rows?: "interval" | "day" | undefined;
          readonly sections?: boolean | undefined;
          readonly empty?: string | ReadonlyArray<string> | undefined;
          readonly unit?: "kWh" | "Wh" | "MWh" | "kW" | "W" | undefined;
          readonly multiplier?: string | undefined;
          readonly registers?: boolean | undefined;
          readonly stamps?: "start" | "end" | undefined;
          readonly minutes?: number | undefined;
          readonly dates?: "dmy" | "mdy" | undefined;
          readonly zone?: string | undefined;
          readonly offset?: string | undefined;
          readonly qualities?: {
            readonly measured?: string | ReadonlyArray<string> | undefined;
            readonly substitute?: string | ReadonlyArray<string> | undefined;
            readonly provisional?: string | ReadonlyArray<string> | undefined;
            readonly missing?: string | ReadonlyArray<string> | undefined;
            readonly zero?: string | ReadonlyArray<string> | undefined;
          } | undefined;
        } | undefined;
        /** Saves the mapping under this name, for later files. */
        readonly saveProfile?: string | undefined;
        /** The metering point of a table that names none. */
        readonly point?: string | undefined;
        /** The kinds of question that you have read and accept. */
        readonly accept?: ReadonlyArray<"unit" | "direction" | "quantity" | "column" | "stamps" | "sheet" | "jump" | "night" | "pointNumber" | "future" | "point" | "spread"> | undefined;
        /** What to do with values after today. */
        readonly future?: "omit" | "keep" | undefined;
        /** Spreads values that are longer than the community's interval. */
        readonly spread?: true | undefined;
      } | undefined;
    };
    readonly result: ReadonlyArray<{
      /** The place of its upload in the request. */
      readonly upload: number;
      /** Inside an archive, it begins with the archive's name. */
      readonly name: string;
      /** Absent for a file that was refused. */
      readonly format?: string | undefined;
      /** The name of the profile that read it. */
      readonly profile?: string | undefined;
      readonly savedProfile?: string | undefined;
      /** The id of the import, if anything was kept. */
      readonly source?: number | undefined;
      /** Whether a mapping applies to it. */
      readonly isTable: boolean;
      /** Whether it holds one household's values without the number of a metering point. */
      readonly isUnnamed: boolean;
      /** Whether only the file's name states its direction. */
      readonly isDirectionInName: boolean;
      readonly values: {
        readonly new: number;
        /** The energy or the quality in force has changed. */
        readonly replaced: number;
        readonly unchanged: number;
        /** They differ from values that take precedence. */
        readonly outdated: number;
        /** Of the replaced and outdated, those where neither version nor quality could decide. */
        readonly conflicting: number;
      };
      readonly totals: ReadonlyArray<{
        readonly values: number;
        readonly kWh: string;
        /** The start of the first interval and the end of the last. */
        readonly fromMs: number;
        readonly toMs: number;
        /** The metering point as the file prints it, or the household's name where it has no number. */
        readonly point: string;
        readonly direction: "consumption" | "generation";
        readonly quantity: "metered" | "shared" | "surplus";
      }>;
      readonly days: number;
      readonly unknown: ReadonlyArray<{
        /** The point is in the register, but nobody holds it on some of the file's days. */
        readonly isOutsideDates: boolean;
        /** As printed. */
        readonly id: string;
        readonly direction: "consumption" | "generation";
      }>;
      /** What was assumed, or else why the file was refused. */
      readonly notes: ReadonlyArray<string>;
      /** Nothing of the file is kept until all are answered. A mapping answers a doubt. */
      readonly questions: ReadonlyArray<{
        readonly kind: "column" | "direction" | "future" | "jump" | "night" | "point" | "pointNumber" | "quantity" | "sheet" | "spread" | "stamps" | "unit";
        readonly why: string;
        readonly isDoubt: boolean;
      }>;
      readonly isRefused: boolean;
      /** Whether another way of reading it may settle the refusal. */
      readonly hasChoice: boolean;
    }>;
  };
  /** Shows how a table of meter data would be read, and what is in doubt. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_inspect: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload: string;
      /** One file of an archive, as an earlier result names it. */
      readonly only?: string | undefined;
      /** How to read a table, with the keys of a profile. */
      readonly mapping?: {
        readonly columns: ReadonlyArray<{
          readonly title: string | ReadonlyArray<string>;
          readonly position?: number | undefined;
          readonly holds: "ignored" | "time" | "date" | "end" | "period" | "length" | "point" | "home" | "label" | "unit" | "multiplier" | "quality" | "consumption" | "generation" | "net" | "energy";
          readonly optional?: boolean | undefined;
          readonly home?: string | undefined;
          readonly unit?: "kWh" | "Wh" | "MWh" | "kW" | "W" | undefined;
          readonly quantity?: "metered" | "shared" | "residual" | "household" | undefined;
          readonly part?: "tariff" | "phase" | undefined;
          readonly negated?: boolean | undefined;
        }>;
        readonly labels?: ReadonlyArray<{
          readonly text: string | ReadonlyArray<string>;
          readonly holds?: "consumption" | "generation" | "net" | "ignored" | undefined;
          readonly unit?: "kWh" | "Wh" | "MWh" | "kW" | "W" | undefined;
          readonly quantity?: "metered" | "shared" | "residual" | "household" | undefined;
          readonly part?: "tariff" | "phase" | undefined;
          readonly negated?: boolean | undefined;
        }> | undefined;
        readonly from?: {
          readonly point?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
          readonly label?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
          readonly unit?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
          readonly multiplier?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
        } | undefined;
        readonly above?: ReadonlyArray<string> | undefined;
        readonly sheet?: string | ReadonlyArray<string> | undefined;
        readonly direction?: "point" | undefined;
        readonly header?: boolean | undefined;
        readonly rows?: "interval" | "day" | undefined;
        readonly sections?: boolean | undefined;
        readonly empty?: string | ReadonlyArray<string> | undefined;
        readonly unit?: "kWh" | "Wh" | "MWh" | "kW" | "W" | undefined;
        readonly multiplier?: string | undefined;
        readonly registers?: boolean | undefined;
        readonly stamps?: "start" | "end" | undefined;
        readonly minutes?: number | undefined;
        readonly dates?: "dmy" | "mdy" | undefined;
        readonly zone?: string | undefined;
        readonly offset?: string | undefined;
        readonly qualities?: {
          readonly measured?: string | ReadonlyArray<string> | undefined;
          readonly substitute?: string | ReadonlyArray<string> | undefined;
          readonly provisional?: string | ReadonlyArray<string> | undefined;
          readonly missing?: string | ReadonlyArray<string> | undefined;
          readonly zero?: string | ReadonlyArray<string> | undefined;
        } | undefined;
      } | undefined;
      readonly sheet?: string | undefined;
      readonly headerLine?: number | undefined;
    };
    readonly result: {
      readonly sheets: ReadonlyArray<string>;
      readonly sheet?: string | undefined;
      /** The rows above the header, and their lines. */
      readonly above: ReadonlyArray<ReadonlyArray<string>>;
      readonly lines: ReadonlyArray<number>;
      readonly headerLine: number;
      readonly titles: ReadonlyArray<string>;
      readonly rows: ReadonlyArray<ReadonlyArray<string>>;
      readonly rowLines: ReadonlyArray<number>;
      /** Has exactly one entry for each column. */
      readonly mapping: {
        readonly columns: ReadonlyArray<{
          readonly unit?: "MWh" | "W" | "Wh" | "kW" | "kWh" | undefined;
          readonly quantity?: "household" | "metered" | "residual" | "shared" | undefined;
          /** Parts are added. An empty phase leaves the sum unknown. */
          readonly part?: "phase" | "tariff" | undefined;
          /** The file writes this energy with the opposite sign. */
          readonly negated?: boolean | undefined;
          /** Takes every column that fits, unless an earlier entry has taken it. */
          readonly title: string | ReadonlyArray<string>;
          /** From 1; only where titles are missing or repeated. */
          readonly position?: number | undefined;
          readonly holds: "consumption" | "date" | "end" | "energy" | "generation" | "home" | "ignored" | "label" | "length" | "multiplier" | "net" | "period" | "point" | "quality" | "time" | "unit";
          /** The source is recognised without this column too. */
          readonly optional?: boolean | undefined;
          /** The household or metering point of an energy, where each has a column of its own. */
          readonly home?: string | undefined;
        }>;
        readonly labels?: ReadonlyArray<{
          readonly unit?: "MWh" | "W" | "Wh" | "kW" | "kWh" | undefined;
          readonly quantity?: "household" | "metered" | "residual" | "shared" | undefined;
          /** Parts are added. An empty phase leaves the sum unknown. */
          readonly part?: "phase" | "tariff" | undefined;
          /** The file writes this energy with the opposite sign. */
          readonly negated?: boolean | undefined;
          readonly text: string | ReadonlyArray<string>;
          /** Absent for a label that only confirms electricity. `ignored` leaves its rows out. */
          readonly holds?: "consumption" | "generation" | "ignored" | "net" | undefined;
        }> | undefined;
        readonly from?: {
          readonly point?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
          readonly label?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
          readonly unit?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
          readonly multiplier?: {
            readonly below: string | ReadonlyArray<string>;
          } | {
            readonly after: string | ReadonlyArray<string>;
          } | {
            readonly rowsUp: number;
          } | undefined;
        } | undefined;
        /** Texts that must all stand in cells above the header. */
        readonly above?: ReadonlyArray<string> | undefined;
        readonly sheet?: string | ReadonlyArray<string> | undefined;
        /** The file states no direction: it is the one that the register has for its point. */
        readonly direction?: "point" | undefined;
        /** False if the data begin without a row of titles. */
        readonly header?: boolean | undefined;
        /** `day`: each row is a day, and its energy columns are the intervals. */
        readonly rows?: "day" | "interval" | undefined;
        /** Blocks of rows follow each other, and the title of a block's energy is its label. */
        readonly sections?: boolean | undefined;
        /** What the sender writes in place of a missing energy. */
        readonly empty?: string | ReadonlyArray<string> | undefined;
        /** Of the energies whose entry and label give none. Without it, the rows or titles must. */
        readonly unit?: "MWh" | "W" | "Wh" | "kW" | "kWh" | undefined;
        readonly multiplier?: string | undefined;
        /** The numbers are meter readings, of which the differences count. */
        readonly registers?: boolean | undefined;
        readonly stamps?: "end" | "start" | undefined;
        readonly minutes?: number | undefined;
        readonly dates?: "dmy" | "mdy" | undefined;
        /** Of local times. In a shipped profile it gives way to the community's zone. */
        readonly zone?: string | undefined;
        /** The times have this offset from UTC all year, such as +00:00. */
        readonly offset?: string | undefined;
        /** With `measured`, any other mark is provisional. `zero` explains an empty energy. */
        readonly qualities?: {
          readonly measured?: string | ReadonlyArray<string> | undefined;
          readonly substitute?: string | ReadonlyArray<string> | undefined;
          readonly provisional?: string | ReadonlyArray<string> | undefined;
          readonly missing?: string | ReadonlyArray<string> | undefined;
          readonly zero?: string | ReadonlyArray<string> | undefined;
        } | undefined;
      };
      readonly profile?: string | undefined;
      readonly doubts: ReadonlyArray<{
        readonly topic: "column" | "direction" | "quantity" | "sheet" | "stamps" | "unit";
        readonly why: string;
        /** Alternatives that would settle it, each quoted for a shell. */
        readonly options: ReadonlyArray<string>;
        /** The columns that it is about, from 1. */
        readonly positions: ReadonlyArray<number>;
        /** Release 0.7.0 refused or probably misread such a file, so asking breaks no script. */
        readonly isGrave: boolean;
      }>;
      readonly naming?: "column" | "fileName" | "option" | "point" | "title" | undefined;
      readonly marksEnd?: boolean | undefined;
      /** The distinct texts of the label columns; `holds` is absent for an unknown one. */
      readonly labels: ReadonlyArray<{
        readonly text: string;
        readonly holds?: "consumption" | "electricity" | "generation" | "ignored" | "net" | undefined;
      }>;
      /** Why the mapping cannot read the file. */
      readonly error?: string | undefined;
      readonly notes: ReadonlyArray<string>;
      readonly totals: ReadonlyArray<{
        readonly values: number;
        readonly kWh: string;
        /** The start of the first interval and the end of the last. */
        readonly fromMs: number;
        readonly toMs: number;
        /** The metering point as the file prints it, or the household's name where it has no number. */
        readonly point: string;
        readonly direction: "consumption" | "generation";
        readonly quantity: "metered" | "shared" | "surplus";
      }>;
      readonly minutes?: number | undefined;
      readonly timeZone?: string | undefined;
      readonly curve?: {
        readonly day: string;
        readonly series: ReadonlyArray<{
          /** The metering point as the file prints it, or the household's name where it has no number. */
          readonly point: string;
          readonly direction: "consumption" | "generation";
          /** The starts of the intervals by the local clock, from midnight. */
          readonly minutes: ReadonlyArray<number>;
          readonly kWh: ReadonlyArray<number>;
        }>;
      } | undefined;
    };
  };
  /** Lists the metering points of the register, with their holders. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_points: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly id: string;
      /** Of the members who hold or held it. */
      readonly names: ReadonlyArray<string>;
      readonly directions: ReadonlyArray<"consumption" | "generation">;
    }>;
  };
  /** Lists the imports of meter data, newest first, one page at a time. Scope: `data` or `read`. */
  readonly data_imports: {
    readonly params: {
      /** The `id` of the last import of the page before. */
      readonly before?: number | undefined;
    };
    readonly result: {
      readonly hasMore: boolean;
      readonly imports: ReadonlyArray<{
        readonly id: number;
        readonly importedMs: number;
        readonly profile?: string | undefined;
        readonly points: number;
        readonly days: number;
        readonly firstDay?: string | undefined;
        readonly lastDay?: string | undefined;
        /** All that it has brought, also those that are no longer in force. */
        readonly values: number;
        readonly withdrawnMs?: number | undefined;
        readonly name: string;
        readonly format: string;
      }>;
    };
  };
  /** Shows what withdrawing imports would change. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_previewWithdrawal: {
    readonly params: {
      readonly ids: ReadonlyArray<number>;
    };
    readonly result: {
      /** Only those that change. */
      readonly points: ReadonlyArray<{
        readonly firstDay: string;
        readonly lastDay: string;
        /** As printed. */
        readonly id: string;
        readonly direction: "consumption" | "generation";
        /** Other files' or a live meter's values come into force. */
        readonly restored: number;
        /** No value is left. */
        readonly missing: number;
      }>;
      /** Those that change, and that the next close corrects. */
      readonly closedDays: ReadonlyArray<string>;
      /** The saved profiles that read the imports, and that go on reading such files. */
      readonly profiles: ReadonlyArray<string>;
      /** Why the imports cannot be withdrawn now. */
      readonly obstacle?: string | undefined;
      readonly values: {
        /** Other files' or a live meter's values come into force. */
        readonly restored: number;
        /** No value is left. */
        readonly missing: number;
        readonly unchanged: number;
      };
      readonly duplicates: ReadonlyArray<{
        readonly id: number;
        /** All that it has brought, also those that are no longer in force. */
        readonly values: number;
        readonly name: string;
      }>;
    };
  };
  /** Withdraws imports, so that the values which they replaced hold again. Scope: `data`. */
  readonly data_withdraw: {
    readonly params: {
      readonly ids: ReadonlyArray<number>;
    };
    readonly result: {
      /** Other files' or a live meter's values come into force. */
      readonly restored: number;
      /** No value is left. */
      readonly missing: number;
      readonly unchanged: number;
    };
  };
  /** Lists the saved profiles for tables of meter data. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_profiles: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly name: string;
      readonly savedMs: number;
    }>;
  };
  /** Returns a saved profile as a TOML file. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_downloadProfile: {
    readonly params: {
      readonly name: string;
    };
    readonly result: FileLink;
  };
  /** Deletes a saved profile. Scope: `data`. Not stable: a release may change it. */
  readonly data_deleteProfile: {
    readonly params: {
      readonly name: string;
    };
    readonly result: null;
  };
  /** Lists the meters of a prepaid market, with their state and newest reading. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly data_meters: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly account: string;
      /** The member's `id`; absent for a household that the register lacks. */
      readonly member?: number | undefined;
      /** Empty where nobody has named the household. */
      readonly name: string;
      /** Of the meter, as printed. */
      readonly number: string;
      readonly state: "ended" | "neverReported" | "reporting" | "silent" | "waiting";
      /** Chain time of the newest reading, or of the binding before there is one. */
      readonly lastMs: number;
      readonly importWh: string;
      readonly exportWh: string;
      /** The newest correction of a long gap; `money` is positive where the household got it. */
      readonly correction?: {
        readonly fromMs: number;
        readonly toMs: number;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly money: string;
      } | undefined;
    }>;
  };
  /** Lists blocks, newest first, with empty ones grouped. Scope: `read`. Not stable: a release may change it. */
  readonly explorer_blocks: {
    readonly params: {
      /** The `older` of the page before. */
      readonly from?: string | undefined;
    };
    readonly result: {
      /** A block height. */
      readonly tip: string;
      readonly rows: ReadonlyArray<{
        readonly height: string;
        /** A block height. */
        readonly lowest: string;
        readonly timeMs: number;
        readonly count: number;
        /** Of the block's first page of transactions, each kind once; for a step, its name. */
        readonly kinds: ReadonlyArray<string>;
      }>;
      /** A block height. */
      readonly older: null | string;
    };
  };
  /** Finds a block, a transaction, an account or a member. Scope: `read`. Not stable: a release may change it. */
  readonly explorer_search: {
    readonly params: {
      readonly text: string;
    };
    readonly result: ReadonlyArray<{
      /** A `member` has no account: in `sharing`, the chain holds only commitments. */
      readonly kind: "account" | "block" | "member" | "transaction";
      readonly id: string;
      readonly name: string;
    }>;
  };
  /** Describes a block, with one page of its transactions. Scope: `read`. Not stable: a release may change it. */
  readonly explorer_block: {
    readonly params: {
      readonly height: string;
      /** The `next` of the page before. */
      readonly from?: string | undefined;
    };
    readonly result: {
      readonly height: string;
      readonly timeMs: number;
      readonly round: number;
      /** A block height. */
      readonly tip: string;
      readonly hashes: {
        readonly block: string;
        readonly parent: string;
        readonly state: string;
      };
      readonly proposer: null | {
        readonly account: string;
        /** Empty if nobody has named the account. A meter has the name of its household. */
        readonly name: string;
        /** Its role on the chain; empty for an account that does not exist. */
        readonly role: string;
      };
      readonly draw: ReadonlyArray<{
        readonly party: {
          readonly account: string;
          /** Its role on the chain; empty for an account that does not exist. */
          readonly role: string;
          readonly name: string;
        };
        readonly weightPpm: number;
        readonly isDrawn: boolean;
        readonly hasSigned: boolean;
      }>;
      readonly transactions: ReadonlyArray<{
        readonly id: string;
        /** `system` is a step of the chain itself, which has no sender. */
        readonly kind: string;
        readonly sender: null | {
          readonly account: string;
          /** Empty if nobody has named the account. A meter has the name of its household. */
          readonly name: string;
          /** Its role on the chain; empty for an account that does not exist. */
          readonly role: string;
        };
        readonly subjects: ReadonlyArray<{
          readonly account: string;
          /** Empty if nobody has named the account. A meter has the name of its household. */
          readonly name: string;
          /** Its role on the chain; empty for an account that does not exist. */
          readonly role: string;
        }>;
        /** `OK`, or why the transaction had no effect. */
        readonly code: string;
        /** The fields of the body that are a single value, as text. */
        readonly fields: { readonly [Key in string]?: string };
      }>;
      readonly count: number;
      readonly next: null | number;
    };
  };
  /** Describes a transaction, and the money that it moved. Scope: `read`. Not stable: a release may change it. */
  readonly explorer_transaction: {
    readonly params: {
      readonly id: string;
      readonly height?: string | undefined;
    };
    readonly result: {
      readonly id: string;
      /** `system` is a step of the chain itself, which has no sender. */
      readonly kind: string;
      readonly sender: null | {
        readonly account: string;
        /** Empty if nobody has named the account. A meter has the name of its household. */
        readonly name: string;
        /** Its role on the chain; empty for an account that does not exist. */
        readonly role: string;
      };
      readonly subjects: ReadonlyArray<{
        readonly account: string;
        /** Empty if nobody has named the account. A meter has the name of its household. */
        readonly name: string;
        /** Its role on the chain; empty for an account that does not exist. */
        readonly role: string;
      }>;
      /** `OK`, or why the transaction had no effect. */
      readonly code: string;
      /** The fields of the body that are a single value, as text. */
      readonly fields: { readonly [Key in string]?: string };
      readonly height: string;
      readonly timeMs: number;
      readonly movements: ReadonlyArray<{
        readonly party: {
          readonly account: string;
          /** Empty if nobody has named the account. A meter has the name of its household. */
          readonly name: string;
          /** Its role on the chain; empty for an account that does not exist. */
          readonly role: string;
        };
        readonly type: string;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly available: string;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly locked: string;
      }>;
      readonly movementCount: number;
      readonly json: string;
    };
  };
  /** Describes an account, with one page of its journal. Scope: `read`. Not stable: a release may change it. */
  readonly explorer_account: {
    readonly params: {
      readonly account: string;
      /** The `older` of the page before. */
      readonly from?: string | undefined;
    };
    readonly result: {
      readonly party: {
        readonly account: string;
        /** Empty if nobody has named the account. A meter has the name of its household. */
        readonly name: string;
        /** Its role on the chain; empty for an account that does not exist. */
        readonly role: string;
      };
      readonly status: "active" | "suspended" | "system";
      readonly publicKey: null | string;
      readonly entries: ReadonlyArray<{
        readonly place: string;
        readonly type: string;
        readonly height: string;
        readonly timeMs: number;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly available: string;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly locked: string;
        readonly party: null | {
          readonly account: string;
          /** Empty if nobody has named the account. A meter has the name of its household. */
          readonly name: string;
          /** Its role on the chain; empty for an account that does not exist. */
          readonly role: string;
        };
      }>;
      /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
      readonly available: string;
      /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
      readonly locked: string;
      /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
      readonly arrears: string;
      readonly related: null | {
        readonly account: string;
        /** Empty if nobody has named the account. A meter has the name of its household. */
        readonly name: string;
        /** Its role on the chain; empty for an account that does not exist. */
        readonly role: string;
      };
      readonly older: null | string;
    };
  };
  /** Lists the membership fees and other recurring fees. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly fees_list: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly fees: ReadonlyArray<{
        readonly per: "month" | "once" | "year";
        /** `point`: once for each metering point. */
        readonly each: "member" | "point";
        readonly members: "all" | "withMeter" | "withoutMeter";
        readonly cents: string;
        readonly vatPpm: string;
        /** Empty for "Membership fee" in each member's language. */
        readonly name: string;
        readonly id: number;
        /** Shared by the versions of one fee, so that a new name or amount does not bill it again. */
        readonly series: number;
        /** The first day of the tariff file that gave it. */
        readonly fileDay?: number | undefined;
        readonly group: string;
        readonly from: string;
        readonly until?: string | undefined;
      }>;
      readonly groups: ReadonlyArray<string>;
      readonly firstOpenDay: string;
      readonly closedUntil?: string | undefined;
    };
  };
  /** Adds a recurring or one-time fee for all members or a group, or changes one. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly fees_save: {
    readonly params: {
      readonly name: string;
      /** In the currency before VAT, such as "12.50". Negative for a credit. */
      readonly amount: string;
      readonly per: "month" | "year" | "once";
      readonly from: string;
      readonly id?: number | undefined;
      /** The day from which the change of fee `id` holds. */
      readonly changesFrom?: string | undefined;
      readonly each?: "member" | "point" | undefined;
      /** In percent, such as "20". Default: 0. */
      readonly vatPercent?: string | undefined;
      readonly members?: "all" | "withMeter" | "withoutMeter" | undefined;
      /** A tariff group; empty for all members. */
      readonly group?: string | undefined;
      readonly until?: string | undefined;
    };
    readonly result: {
      readonly id: number;
    };
  };
  /** Removes a fee from the list. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly fees_remove: {
    readonly params: {
      readonly id: number;
    };
    readonly result: null;
  };
  /** Returns the days of a membership for which fees are billed. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly fees_member: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
    };
    readonly result: {
      readonly since?: string | undefined;
      readonly until?: string | undefined;
      /** The days that count, whether they were entered or follow from the meters. */
      readonly from?: string | undefined;
      readonly to?: string | undefined;
    };
  };
  /** Sets the first and the last day of a membership. Scope: `billing`. Not stable: a release may change it. */
  readonly fees_setMembership: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      readonly since?: string | undefined;
      readonly until?: string | undefined;
    };
    readonly result: null;
  };
  /** Lists the free lines that wait for an invoice, and recently billed ones. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly fees_lines: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member?: number | undefined;
    };
    readonly result: {
      readonly members: ReadonlyArray<{
        readonly id: number;
        readonly number: string;
        readonly name: string;
        readonly hasMail: boolean;
      }>;
      readonly lines: ReadonlyArray<{
        /** The member's `id`. */
        readonly member: number;
        readonly text: string;
        /** Before VAT; negative for a credit. */
        readonly cents: string;
        readonly vatPpm: string;
        readonly id: number;
        /** The number of the document that billed it. */
        readonly document?: string | undefined;
        /** `lost`: an adopted run has billed it, on a document that the register lacks. */
        readonly state: "billed" | "cancelled" | "lost" | "waiting";
        readonly day: string;
      }>;
    };
  };
  /** Adds a charge or credit to a member's next invoice, or issues it at once. Scope: `billing` and `sensitive`. */
  readonly fees_addLine: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      readonly text: string;
      /** In the currency before VAT, such as "12.50". Negative for a credit. */
      readonly amount: string;
      /** In percent, such as "20". Default: 0. */
      readonly vatPercent?: string | undefined;
      /** Issues a document of its own now. */
      readonly isImmediate?: boolean | undefined;
    };
    readonly result: {
      readonly id: number;
      readonly number?: string | undefined;
    };
  };
  /** Withdraws a free line that has not been billed. Scope: `billing`. */
  readonly fees_withdrawLine: {
    readonly params: {
      readonly id: number;
    };
    readonly result: null;
  };
  /** Returns the balance of each ledger account at the end of a day. Scope: `bank` or `read`. */
  readonly ledger_balances: {
    readonly params: {
      /** Default: today. */
      readonly date?: string | undefined;
      readonly language?: "en" | "de" | "zh" | undefined;
    };
    readonly result: ReadonlyArray<{
      /** The members' accounts are summed: those who owe, and those who are owed. */
      readonly account: "bankCharges" | "cash" | "fees" | "opening" | "other" | "payable" | "points" | "purchases" | "receivable" | "sales" | "transit" | "unassigned" | "writeOffs" | string;
      /** A debit is positive. All balances sum to 0. */
      readonly cents: string;
      readonly name: string;
    }>;
  };
  /** Lists the entries of a member's account, with the running balance. Scope: `bank` or `read`. */
  readonly ledger_account: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      readonly language?: "en" | "de" | "zh" | undefined;
    };
    readonly result: ReadonlyArray<{
      readonly entry: number;
      readonly date: string;
      readonly kind: "bank" | "cancellation" | "carryForward" | "cash" | "charge" | "correction" | "ignored" | "invoice" | "offset" | "opening" | "order" | "payout" | "points" | "return" | "selfBilling" | "statement" | "tie" | "topup" | "writeOff";
      /** Positive where the member owes more. */
      readonly cents: string;
      readonly balanceCents: string;
      readonly isReversal: boolean;
      readonly item: string;
      readonly text: string;
    }>;
  };
  /** Lists the opening items and the opening cash. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly ledger_openings: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly items: ReadonlyArray<{
        readonly number: string;
        readonly name: string;
        readonly date: string;
        readonly openCents: string;
        readonly member: number;
        /** The invoice's number in the former books. */
        readonly label: string;
        /** Positive where the member owes it. */
        readonly cents: string;
      }>;
      readonly cash?: {
        readonly cents: string;
        readonly date: string;
      } | undefined;
    };
  };
  /** Adds an open item from the former books. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ledger_addOpening: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      /** The invoice's number in the former books. */
      readonly number: string;
      /** In cents; positive where the member owes it. */
      readonly cents: string;
      readonly date: string;
    };
    readonly result: null;
  };
  /** Checks a list of open items from the former books. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly ledger_previewOpenings: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload: string;
    };
    readonly result: {
      /** The new items, and their sum. */
      readonly count: number;
      readonly cents: string;
      /** Items that were booked before. */
      readonly known: number;
      /** With any of them, nothing is imported. */
      readonly errors: ReadonlyArray<string>;
    };
  };
  /** Imports a list of open items from the former books. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ledger_importOpenings: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload: string;
    };
    readonly result: {
      /** The new items, and their sum. */
      readonly count: number;
      readonly cents: string;
      /** Items that were booked before. */
      readonly known: number;
      /** With any of them, nothing is imported. */
      readonly errors: ReadonlyArray<string>;
    };
  };
  /** Removes an opening item. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ledger_removeOpening: {
    readonly params: {
      readonly number: string;
    };
    readonly result: null;
  };
  /** Sets the opening balance of the cash box. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ledger_setCash: {
    readonly params: {
      /** In cents. */
      readonly cents: string;
      readonly date: string;
    };
    readonly result: null;
  };
  /** Returns the settings of the mail server, without its password. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly mail_settings: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly settings?: {
        readonly host: string;
        readonly port: number;
        readonly security: "none" | "starttls" | "tls";
        /** The connection stays encrypted, but the server's identity is not checked. */
        readonly allowSelfSigned: boolean;
        /** Empty if the server asks for none. */
        readonly user: string;
        /** The sender's address. */
        readonly from: string;
        readonly hasPassword: boolean;
      } | undefined;
    };
  };
  /** Sets the mail server. Scope: `settings` and `sensitive`. Not stable: a release may change it. */
  readonly mail_setSettings: {
    readonly params: {
      readonly host: string;
      readonly port: number;
      readonly security: "starttls" | "tls" | "none";
      readonly from: string;
      readonly allowSelfSigned?: boolean | undefined;
      readonly user?: string | undefined;
      /** Left out, the stored one stays unless the host or the user changes. */
      readonly password?: string | undefined;
    };
    readonly result: {
      readonly settings?: {
        readonly host: string;
        readonly port: number;
        readonly security: "none" | "starttls" | "tls";
        /** The connection stays encrypted, but the server's identity is not checked. */
        readonly allowSelfSigned: boolean;
        /** Empty if the server asks for none. */
        readonly user: string;
        /** The sender's address. */
        readonly from: string;
        readonly hasPassword: boolean;
      } | undefined;
    };
  };
  /** Sends a test mail to the community's own address. Scope: `settings`. Not stable: a release may change it. */
  readonly mail_test: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly to: string;
    };
  };
  /** Mails the documents of a run that have not been sent yet. Scope: `billing`. */
  readonly mail_send: {
    readonly params: {
      readonly run: number;
      /** Also repeats mails that may have left already. */
      readonly includesUncertain?: boolean | undefined;
    };
    readonly result: {
      /** Not tried, because the server stopped working. Sending again continues with them. */
      readonly left: number;
      /** The server's last complaint; empty if there was none. */
      readonly error: string;
      readonly failed: number;
      readonly mailed: number;
      readonly uncertain: number;
    };
  };
  /** Mails one document again. Scope: `billing`. */
  readonly mail_resend: {
    readonly params: {
      readonly number: string;
    };
    readonly result: {
      /** Not tried, because the server stopped working. Sending again continues with them. */
      readonly left: number;
      /** The server's last complaint; empty if there was none. */
      readonly error: string;
      readonly failed: number;
      readonly mailed: number;
      readonly uncertain: number;
    };
  };
  /** Returns a member's direct debit mandate, with its state and history. Scope: `members` or `read`. Not stable: a release may change it. */
  readonly mandate_get: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
    };
    readonly result: {
      /** As they were from then on; for a return, as the order had them. */
      readonly iban: string;
      readonly reference: string;
      readonly signed: string;
      readonly member: number;
      /** The name of the account's holder, who is the member unless another was entered. */
      readonly holder: string;
      readonly bic: string;
      /** The holder's or the community's bank lies outside the EEA, or a return has asked for it. */
      readonly needsAddress: boolean;
      /** Only where it is needed, and was entered or can be read from the member's. */
      readonly address?: {
        /** With the house number. It and the postcode may be empty. */
        readonly street: string;
        readonly postcode: string;
        readonly town: string;
        /** ISO 3166-1 alpha-2. */
        readonly country: string;
      } | undefined;
      readonly communityAddress?: {
        /** With the house number. It and the postcode may be empty. */
        readonly street: string;
        readonly postcode: string;
        readonly town: string;
        /** ISO 3166-1 alpha-2. */
        readonly country: string;
      } | undefined;
      readonly state: "active" | "lapsed" | "none" | "revoked" | "suspended";
      /** The reason of the return that suspended it; otherwise empty. */
      readonly code: string;
      /** The reason of the return that holds payouts to this account; otherwise empty. */
      readonly closedCode: string;
      readonly entered?: {
        readonly name: string;
        readonly bic: string;
        /** With the house number. It and the postcode may be empty. */
        readonly street: string;
        readonly postcode: string;
        readonly town: string;
        /** ISO 3166-1 alpha-2. */
        readonly country: string;
      } | undefined;
      readonly lastDebit?: string | undefined;
      readonly history: ReadonlyArray<{
        readonly ms: number;
        /** `entered`: the IBAN, the reference or the signing date changed. */
        readonly kind: "debitReturned" | "entered" | "holder" | "payoutReturned" | "resumed" | "revoked";
        /** As they were from then on; for a return, as the order had them. */
        readonly iban: string;
        readonly reference: string;
        readonly signed: string;
        readonly holder: string;
        /** Of a return. */
        readonly code: string;
        readonly endToEndId: string;
      }>;
    };
  };
  /** Sets the holder of a member's bank account, where that is someone else. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly mandate_save: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      readonly name?: string | undefined;
      readonly street?: string | undefined;
      readonly postcode?: string | undefined;
      readonly town?: string | undefined;
      readonly country?: string | undefined;
      readonly bic?: string | undefined;
    };
    readonly result: null;
  };
  /** Revokes a member's direct debit mandate. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly mandate_revoke: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
    };
    readonly result: null;
  };
  /** Resumes direct debits and payouts that a return has stopped. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly mandate_resume: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
    };
    readonly result: null;
  };
  /** Lists the members, with their state and open amount. Scope: `members` or `read`. */
  readonly members_list: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      /** Absent for a household on the chain that the register lacks. */
      readonly id?: number | undefined;
      readonly state: "active" | "inArrears" | "movedOut" | "neverReported" | "noData" | "noMeter" | "notJoined" | "silent" | "suspended" | "waiting";
      /** The numbers of metering points, or of the meter. */
      readonly meters: ReadonlyArray<string>;
      /** What is open of all documents; positive where the member owes it. */
      readonly openCents: string;
      /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. The points on a prepaid account, in base units; negative for arrears. */
      readonly points?: string | undefined;
      /** The sum of the member's documents in their newest run. */
      readonly lastBill?: {
        readonly date: string;
        readonly cents: string;
      } | undefined;
      /** The community's own member number; unique. */
      readonly number: string;
      readonly name: string;
      readonly mail: string;
      /** The member's account on the chain, as printed. */
      readonly account: string;
    }>;
  };
  /** Returns a member's details and metering points. Scope: `members` or `read`. */
  readonly members_get: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
    };
    readonly result: {
      readonly id: number;
      readonly details: {
        /** The community's own member number; unique. */
        readonly number: string;
        readonly name: string;
        /** Its lines are separated by line feeds. */
        readonly address: string;
        readonly mail: string;
        readonly iban: string;
        /** The reference of the direct debit mandate, and the day it was signed as YYYY-MM-DD. */
        readonly mandate: string;
        readonly mandateDate: string;
        readonly vat: "exempt" | "liable" | "private" | "reverse-charge";
        readonly vatId: string;
        /** The name of the tariff group; empty for the tariff's first group. */
        readonly group: string;
        /** The member's account on the chain, as printed. */
        readonly account: string;
        /** Of invoices and mail; empty for the community's. */
        readonly language: "" | "de" | "en" | "zh";
      };
      readonly entry?: {
        /** Absent for a household on the chain that the register lacks. */
        readonly id?: number | undefined;
        readonly state: "active" | "inArrears" | "movedOut" | "neverReported" | "noData" | "noMeter" | "notJoined" | "silent" | "suspended" | "waiting";
        /** The numbers of metering points, or of the meter. */
        readonly meters: ReadonlyArray<string>;
        /** What is open of all documents; positive where the member owes it. */
        readonly openCents: string;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. The points on a prepaid account, in base units; negative for arrears. */
        readonly points?: string | undefined;
        /** The sum of the member's documents in their newest run. */
        readonly lastBill?: {
          readonly date: string;
          readonly cents: string;
        } | undefined;
        /** The community's own member number; unique. */
        readonly number: string;
        readonly name: string;
        readonly mail: string;
        /** The member's account on the chain, as printed. */
        readonly account: string;
      } | undefined;
      readonly facts: ReadonlyArray<{
        readonly name: "creditVat" | "group" | "vat";
        readonly from: null | string;
        readonly value: string;
      }>;
      readonly supplier?: {
        readonly buy: ReadonlyArray<{
          /** The season, as month x 100 + day, both included. It may span the new year. */
          readonly firstDate: number;
          readonly lastDate: number;
          /** Bit 0 is Monday and bit 6 is Sunday. */
          readonly weekdays: number;
          /** Minutes on the local clock, the end excluded. They may span midnight. */
          readonly fromMinute: number;
          readonly untilMinute: number;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
          readonly base: string;
          readonly index?: string | undefined;
          readonly factorPpm: string;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly floor?: string | undefined;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly cap?: string | undefined;
        }>;
        readonly sell: ReadonlyArray<{
          /** The season, as month x 100 + day, both included. It may span the new year. */
          readonly firstDate: number;
          readonly lastDate: number;
          /** Bit 0 is Monday and bit 6 is Sunday. */
          readonly weekdays: number;
          /** Minutes on the local clock, the end excluded. They may span midnight. */
          readonly fromMinute: number;
          readonly untilMinute: number;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
          readonly base: string;
          readonly index?: string | undefined;
          readonly factorPpm: string;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly floor?: string | undefined;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly cap?: string | undefined;
        }>;
      } | undefined;
      readonly points: ReadonlyArray<{
        readonly id: string;
        readonly direction: "consumption" | "generation";
        readonly from: null | string;
        readonly to: null | string;
        readonly factor: string;
        readonly fraction: string;
        readonly rank: number;
        readonly row: number;
      }>;
      readonly hasExcessFractions: boolean;
      readonly linkExpiresMs?: number | undefined;
      readonly closedUntil?: string | undefined;
    };
  };
  /** Adds a member, or changes a member's details and metering points. Scope: `members` and, for some parameters, `sensitive`. */
  readonly members_save: {
    readonly params: {
      /** The member's `id`. Left out, it adds a member. */
      readonly id?: number | undefined;
      /** Only the details that change; an empty text clears one. */
      readonly details?: { readonly [Key in "number" | "name" | "address" | "mail" | "iban" | "mandate" | "mandateDate" | "vat" | "vatId" | "group" | "account" | "language" | "creditVat"]?: string } | undefined;
      /** The first day of a new group, VAT status, factor, fraction or rank. */
      readonly since?: string | undefined;
      readonly points?: ReadonlyArray<{
        /** The `row` from `members_get`, to change a point. Left out, it adds one. */
        readonly row?: number | undefined;
        /** The metering point, as printed. */
        readonly id: string;
        readonly direction: "consumption" | "generation";
        /** The first day, such as 2026-04-01; empty for no limit. */
        readonly from: string;
        /** The last day; empty for no limit. */
        readonly to: string;
        /** The percentage of the energy that takes part; empty for 100. */
        readonly factor: string;
        /** The percentage under the key `static`; empty for 0. */
        readonly fraction: string;
        /** Under the key `priority`; empty for 0. */
        readonly rank: string;
      }> | undefined;
      /** The `row` of each metering point to delete. */
      readonly removed?: ReadonlyArray<number> | undefined;
    };
    readonly result: {
      readonly id: number;
    };
  };
  /** Ends a member's metering points, and may pass them to a successor. Scope: `members` and `sensitive`. */
  readonly members_moveOut: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      /** The member's last day. */
      readonly day: string;
      /** The `id` of the member who takes over. */
      readonly successor?: number | undefined;
      /** Adds a member of this name, who takes over. */
      readonly successorName?: string | undefined;
      /** That new member's address. */
      readonly successorAddress?: string | undefined;
    };
    readonly result: {
      readonly successor?: number | undefined;
    };
  };
  /** Returns an example of a member list. Scope: `members` or `read`. Not stable: a release may change it. */
  readonly members_example: {
    readonly params: {
      readonly language: "en" | "de" | "zh";
    };
    readonly result: FileLink;
  };
  /** Shows what importing a member list would change. Scope: `members` or `read`. Not stable: a release may change it. */
  readonly members_previewList: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload: string;
      /** The field of each column that is not recognised; null leaves it out. */
      readonly columns?: ReadonlyArray<{
        readonly title: string;
        readonly field: "number" | "firstName" | "name" | "company" | "address" | "houseNumber" | "postcode" | "city" | "country" | "mail" | "iban" | "mandate" | "mandateDate" | "vat" | "vatId" | "group" | "account" | "language" | "point" | "consumptionPoint" | "generationPoint" | "direction" | "from" | "to" | "factor" | "fraction" | "rank" | null;
      }> | undefined;
      readonly dates?: "dmy" | "mdy" | "ymd" | undefined;
    };
    readonly result: {
      /** The name of the program whose list this is. */
      readonly profile?: string | undefined;
      /** Whether it sets or changes a metering point or a detail that affects payments. */
      readonly changesPayment: boolean;
      readonly members: ReadonlyArray<{
        readonly number: string;
        readonly name: string;
        readonly status: "changed" | "new" | "unchanged";
        /** The fields that change, `points` among them. */
        readonly changes: ReadonlyArray<string>;
      }>;
      readonly notes: ReadonlyArray<string>;
      readonly omitted: ReadonlyArray<{
        readonly column: {
          readonly index: number;
          /** Unique: the second column called Street is `Street (2)`. */
          readonly title: string;
          /** Names a column without a title in the reader's language. */
          readonly label?: string | undefined;
        };
        readonly reason: "fixedDirection" | "generation" | "invalid" | "leftOut" | "noPoint" | "otherAddress";
        readonly count: number;
        readonly firstLine: number;
      }>;
      /** What is left out or assumed; the operator may accept it. */
      readonly warnings: ReadonlyArray<string>;
      /** What would make a bill wrong; nothing is imported. */
      readonly errors: ReadonlyArray<string>;
      readonly columns: ReadonlyArray<{
        readonly index: number;
        /** Unique: the second column called Street is `Street (2)`. */
        readonly title: string;
        /** Names a column without a title in the reader's language. */
        readonly label?: string | undefined;
        /** Null where the column is left out. */
        readonly field: null | "account" | "address" | "city" | "company" | "consumptionPoint" | "country" | "direction" | "factor" | "firstName" | "fraction" | "from" | "generationPoint" | "group" | "houseNumber" | "iban" | "language" | "mail" | "mandate" | "mandateDate" | "name" | "number" | "point" | "postcode" | "rank" | "to" | "vat" | "vatId";
        /** Whether the operator or a profile decided. */
        readonly isDecided: boolean;
      }>;
      readonly isRemembered: boolean;
      /** The first rows, with a cell for each of `columns`. These are the used and the filled ones. */
      readonly firstRows: ReadonlyArray<{
        /** From 1. */
        readonly line: number;
        /** Trimmed; a row of one empty cell is an empty line. */
        readonly cells: ReadonlyArray<string>;
        /** In a sheet: a number such as 1.234 is stored as text, so its mark may be between thousands. */
        readonly hasTextNumber?: true | undefined;
      }>;
      /** The first filled cell of each column. */
      readonly samples: ReadonlyArray<string>;
    };
  };
  /** Adds and changes members from a list; with any error, it stores nothing. Scope: `members` and, for some parameters, `sensitive`. */
  readonly members_importList: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload: string;
      /** The field of each column that is not recognised; null leaves it out. */
      readonly columns?: ReadonlyArray<{
        readonly title: string;
        readonly field: "number" | "firstName" | "name" | "company" | "address" | "houseNumber" | "postcode" | "city" | "country" | "mail" | "iban" | "mandate" | "mandateDate" | "vat" | "vatId" | "group" | "account" | "language" | "point" | "consumptionPoint" | "generationPoint" | "direction" | "from" | "to" | "factor" | "fraction" | "rank" | null;
      }> | undefined;
      readonly dates?: "dmy" | "mdy" | "ymd" | undefined;
      /** Needed for a list that sets metering points, bank, mail or VAT details. */
      readonly mayChangePayment?: boolean | undefined;
      /** Imports despite warnings, such as a wrong IBAN; otherwise CHECK_FAILED. */
      readonly allowWarnings?: boolean | undefined;
    };
    readonly result: {
      /** The name of the program whose list this is. */
      readonly profile?: string | undefined;
      /** Whether it sets or changes a metering point or a detail that affects payments. */
      readonly changesPayment: boolean;
      readonly members: ReadonlyArray<{
        readonly number: string;
        readonly name: string;
        readonly status: "changed" | "new" | "unchanged";
        /** The fields that change, `points` among them. */
        readonly changes: ReadonlyArray<string>;
      }>;
      readonly notes: ReadonlyArray<string>;
      readonly omitted: ReadonlyArray<{
        readonly column: {
          readonly index: number;
          /** Unique: the second column called Street is `Street (2)`. */
          readonly title: string;
          /** Names a column without a title in the reader's language. */
          readonly label?: string | undefined;
        };
        readonly reason: "fixedDirection" | "generation" | "invalid" | "leftOut" | "noPoint" | "otherAddress";
        readonly count: number;
        readonly firstLine: number;
      }>;
      /** What is left out or assumed; the operator may accept it. */
      readonly warnings: ReadonlyArray<string>;
      /** What would make a bill wrong; nothing is imported. */
      readonly errors: ReadonlyArray<string>;
      readonly columns: ReadonlyArray<{
        readonly index: number;
        /** Unique: the second column called Street is `Street (2)`. */
        readonly title: string;
        /** Names a column without a title in the reader's language. */
        readonly label?: string | undefined;
        /** Null where the column is left out. */
        readonly field: null | "account" | "address" | "city" | "company" | "consumptionPoint" | "country" | "direction" | "factor" | "firstName" | "fraction" | "from" | "generationPoint" | "group" | "houseNumber" | "iban" | "language" | "mail" | "mandate" | "mandateDate" | "name" | "number" | "point" | "postcode" | "rank" | "to" | "vat" | "vatId";
        /** Whether the operator or a profile decided. */
        readonly isDecided: boolean;
      }>;
      readonly isRemembered: boolean;
      /** The first rows, with a cell for each of `columns`. These are the used and the filled ones. */
      readonly firstRows: ReadonlyArray<{
        /** From 1. */
        readonly line: number;
        /** Trimmed; a row of one empty cell is an empty line. */
        readonly cells: ReadonlyArray<string>;
        /** In a sheet: a number such as 1.234 is stored as text, so its mark may be between thousands. */
        readonly hasTextNumber?: true | undefined;
      }>;
      /** The first filled cell of each column. */
      readonly samples: ReadonlyArray<string>;
    };
  };
  /** Sets the prices of a member's own supplier, from which the saving is computed. Scope: `members`. Not stable: a release may change it. */
  readonly members_setSupplier: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      readonly prices?: {
        /** In the currency per kWh, such as "0.0803". */
        readonly buy: string;
        /** In the currency per kWh, such as "0.0803". */
        readonly sell: string;
      } | undefined;
    };
    readonly result: null;
  };
  /** Returns a link to a member's personal page. Scope: `members`. */
  readonly members_issueLink: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
    };
    readonly result: {
      readonly url: string;
      readonly expiresMs: number;
    };
  };
  /** Revokes the links to a member's personal page. Scope: `members`. */
  readonly members_revokeLink: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
    };
    readonly result: null;
  };
  /** Exports all that the register holds about a member. Scope: `members` and `sensitive`. */
  readonly members_export: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
    };
    readonly result: FileLink;
  };
  /** Shows what erasing a member would delete, and what prevents it. Scope: `members` or `read`. Not stable: a release may change it. */
  readonly members_previewErasure: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
    };
    readonly result: {
      readonly points: number;
      readonly days: number;
      readonly sourceFiles: number;
      readonly profiles: ReadonlyArray<string>;
      readonly backups: number;
      readonly copies: number;
      readonly obstacles: ReadonlyArray<{
        readonly reason: string;
        /** Whether `members erase --force` may go ahead: yes for unbilled days, no during a close. */
        readonly canForce: boolean;
        /** Release 0.7.0 did not wait for it, so a command does only where `delaysErasure` is set. */
        readonly isDelay?: boolean | undefined;
      }>;
    };
  };
  /** Erases a member's personal data for good. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly members_erase: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      /** Goes ahead despite obstacles that have `canForce`. */
      readonly force?: boolean | undefined;
    };
    readonly result: null;
  };
  /** Lists the open invitations, and the households that ask to join. Scope: `members` or `read`. Not stable: a release may change it. */
  readonly members_invitations: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly address: null | {
        readonly host: string;
        readonly port: number;
      };
      readonly requests: ReadonlyArray<{
        /** Of the invitation. */
        readonly number: number;
        readonly name: string;
        /** The six digits that the household reads out. */
        readonly digits: string;
        readonly meter: string;
        readonly maxImportW: string;
        readonly maxExportW: string;
        readonly importWh: string;
        readonly exportWh: string;
        readonly readMs: number;
        /** The admission then needs what the meter shows now. */
        readonly isReadingOld: boolean;
        /** The opening balance as a decimal; empty for none. */
        readonly money: string;
        /** The markets in which its meter can be enrolled. */
        readonly markets: ReadonlyArray<string>;
      }>;
      readonly open: ReadonlyArray<{
        readonly number: number;
        readonly name: string;
        readonly expiresMs: number;
      }>;
    };
  };
  /** Invites a household to a prepaid market. Scope: `members`. Not stable: a release may change it. */
  readonly members_invite: {
    readonly params: {
      readonly name: string;
      /** The opening balance. In the currency, not in cents, such as "12.50". */
      readonly money?: string | undefined;
      /** Where households reach the centre. It holds for later invitations too. */
      readonly address?: {
        readonly host: string;
        readonly port: number;
      } | undefined;
      /** In kW, such as "11". */
      readonly maxImport?: string | undefined;
      /** In kW, such as "11". */
      readonly maxExport?: string | undefined;
    };
    readonly result: {
      readonly number: string;
      readonly name: string;
      /** Of the invitation: whoever has it can join. */
      readonly text: string;
      /** UTC ms. */
      readonly expiresMs: number;
      readonly fileName: string;
      readonly file: string;
    };
  };
  /** Withdraws a household's invitation. Scope: `members`. Not stable: a release may change it. */
  readonly members_withdrawInvitation: {
    readonly params: {
      readonly number: number;
    };
    readonly result: {
      readonly number: string;
    };
  };
  /** Admits a household that has asked to join, and binds its meter. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly members_admit: {
    readonly params: {
      readonly number: number;
      /** The six digits that the household reads out. */
      readonly digits: string;
      readonly market?: string | undefined;
      /** In kW, such as "11". */
      readonly maxImport?: string | undefined;
      /** In kW, such as "11". */
      readonly maxExport?: string | undefined;
      /** In kWh, such as "1234.5". */
      readonly import?: string | undefined;
      /** In kWh, such as "1234.5". */
      readonly export?: string | undefined;
    };
    readonly result: {
      readonly id?: number | undefined;
    };
  };
  /** Suspends a household from trading, or readmits it. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly members_suspend: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      readonly isSuspended: boolean;
    };
    readonly result: null;
  };
  /** Issues points to a household for cash that it has paid. Scope: `bank` and `sensitive`. */
  readonly members_topUp: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      /** In the currency, not in cents, such as "12.50". */
      readonly amount: string;
      /** 32 random hex digits. Repeating the payment with them within a month moves nothing. */
      readonly reference: string;
    };
    readonly result: {
      readonly isRepeated: boolean;
    };
  };
  /** Ends a household's meter with its last reading. Scope: `members` and `sensitive`. Not stable: a release may change it. */
  readonly members_endMeter: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      /** In kWh, such as "1234.5". */
      readonly import?: string | undefined;
      /** In kWh, such as "1234.5". */
      readonly export?: string | undefined;
    };
    readonly result: null;
  };
  /** Lists the markets in which a meter can be enrolled. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly meters_markets: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<string>;
  };
  /** Binds a meter that a gateway reads to a member. Scope: `data` and `sensitive`. Not stable: a release may change it. */
  readonly meters_bind: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      readonly publicKey: string;
      readonly number: string;
      /** In kWh, such as "1234.5". */
      readonly import: string;
      /** In kWh, such as "1234.5". */
      readonly export: string;
      readonly market?: string | undefined;
      /** In kW, such as "11". */
      readonly maxImport?: string | undefined;
      /** In kW, such as "11". */
      readonly maxExport?: string | undefined;
    };
    readonly result: null;
  };
  /** Records that a member's meter was exchanged. Scope: `data` and `sensitive`. Not stable: a release may change it. */
  readonly meters_replace: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      readonly number: string;
      /** In kWh, such as "1234.5". */
      readonly oldImport: string;
      /** In kWh, such as "1234.5". */
      readonly oldExport: string;
      /** In kWh, such as "1234.5". */
      readonly import: string;
      /** In kWh, such as "1234.5". */
      readonly export: string;
      /** In ms since 1970. Default: now. */
      readonly atMs?: number | undefined;
    };
    readonly result: null;
  };
  /** Lists the readings of a member's meter on one day. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly meters_readings: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      readonly day?: string | undefined;
    };
    readonly result: {
      readonly day: string;
      readonly readings: ReadonlyArray<{
        /** Chain time. */
        readonly endMs: number;
        /** The same moment in ms since 1970. */
        readonly shownMs: number;
        readonly importWh: string;
        readonly exportWh: string;
        /** The meter sent none, and the chain has interpolated it. */
        readonly isSpread: boolean;
      }>;
    };
  };
  /** Corrects a reading, so that the periods on both sides are settled again. Scope: `data` and `sensitive`. Not stable: a release may change it. */
  readonly meters_correct: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      /** The `endMs` of a reading in `meters_readings`. */
      readonly endMs: number;
      /** In kWh, such as "1234.5". */
      readonly import: string;
      /** In kWh, such as "1234.5". */
      readonly export: string;
    };
    readonly result: null;
  };
  /** Compares the bill of a private grid's supplier with the chain. Scope: `data` or `read`. Not stable: a release may change it. */
  readonly supplier_compare: {
    readonly params: {
      /** The first day. */
      readonly from: string;
      /** The last day, which is included. */
      readonly to: string;
      /** In kWh, such as "1234.5". */
      readonly import?: string | undefined;
      /** In kWh, such as "1234.5". */
      readonly export?: string | undefined;
      /** In the currency, not in cents, such as "12.50". */
      readonly charged?: string | undefined;
      /** In the currency, not in cents, such as "12.50". */
      readonly credited?: string | undefined;
      /** In the currency, not in cents, such as "12.50". */
      readonly fees?: string | undefined;
    };
    readonly result: {
      readonly rows: ReadonlyArray<{
        readonly item: "charged" | "credited" | "export" | "fees" | "import";
        /** Wh for `import` and `export`. Others: In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly chain: string;
        /** Wh for `import` and `export`. Others: In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly bill?: string | undefined;
        readonly differs: boolean;
      }>;
      /** `unknown`: the money differs, and the bill's energy was not given. */
      readonly cause: "meters" | "none" | "prices" | "unknown";
      /** The markets whose netting may explain the difference. */
      readonly netted: ReadonlyArray<string>;
      /** Nothing changes in them any more: what is corrected from now on is in the next span. */
      readonly isClosed: boolean;
    };
  };
  /** Lists the neighbours' machines and their open invitations. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly neighbours_list: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly machines: ReadonlyArray<{
        readonly account: string;
        /** Its name on the chain. */
        readonly label: string;
        /** What the operator calls it; otherwise the label. */
        readonly name: string;
        readonly role: "centre" | "full" | "validator";
        /** A centre may be a validator too. */
        readonly isValidator: boolean;
        readonly isOwn: boolean;
        readonly isOnline: boolean;
        /** The newest block that it has reported; 0 while it is offline. */
        readonly height: string;
      }>;
      readonly invitations: ReadonlyArray<{
        readonly label: string;
        readonly name: string;
        readonly expiresMs: number;
      }>;
      readonly address: {
        readonly host: string;
        readonly port: number;
      };
      /** For the command that promotes the machines. */
      readonly dir: string;
    };
  };
  /** Shows how the machines are connected, and what the loss of each would stop. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly neighbours_network: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly machines: ReadonlyArray<{
        readonly publicKey: string;
        readonly isCentre: boolean;
        readonly isValidator: boolean;
        readonly isOnline: boolean;
        readonly isOutdated: boolean;
        readonly hold: null | string;
        readonly snapshotSync?: {
          readonly step: "download" | "history" | "verify";
          readonly done: string;
          readonly total: string;
          readonly code?: string | undefined;
        } | undefined;
        readonly peerPort: null | {
          readonly address: string;
          readonly reach: "reachable" | "unreachable" | "untested";
        };
        readonly homesPort: null | {
          readonly address: string;
          readonly reach: "reachable" | "unreachable" | "untested";
        };
        readonly links: ReadonlyArray<{
          readonly publicKey: string;
          readonly isRelayed: boolean;
        }>;
        readonly withoutIt: {
          readonly blocks: boolean;
          readonly homes: boolean;
        };
        readonly name: string;
      }>;
      readonly survivesAny: boolean;
      readonly summary: string;
      readonly advice: ReadonlyArray<string>;
    };
  };
  /** Invites a neighbour's machine as a full node. Scope: `settings` and `sensitive`. Not stable: a release may change it. */
  readonly neighbours_invite: {
    readonly params: {
      readonly name: string;
      /** Where that machine reaches this one. */
      readonly host: string;
      readonly port: number;
    };
    readonly result: {
      readonly text: string;
      readonly expiresMs: number;
    };
  };
  /** Withdraws the invitation of a machine. Scope: `settings`. Not stable: a release may change it. */
  readonly neighbours_withdraw: {
    readonly params: {
      readonly label: string;
    };
    readonly result: null;
  };
  /** Removes a full node from the community. Scope: `settings` and `sensitive`. Not stable: a release may change it. */
  readonly neighbours_remove: {
    readonly params: {
      readonly account: string;
    };
    readonly result: null;
  };
  /** Returns the community's name, kind, currency, time zone and date. Scope: any. */
  readonly session: {
    readonly params: Record<string, never>;
    readonly result: {
      /** Empty for a script. */
      readonly operator: string;
      readonly isReadOnly: boolean;
      readonly publicUrl: string;
      readonly chainId: string;
      readonly zone: string;
      readonly community: string;
      readonly currency: string;
      readonly priceDecimals: number;
      readonly members: number;
      readonly today: string;
      /** Whether it bills afterwards from the DSO's files; otherwise members prepay. */
      readonly isSharing: boolean;
      /** The present centre, if the validators have moved this machine's role. */
      readonly movedTo?: string | undefined;
      readonly hasTies: boolean;
    };
  };
  /** Lists what needs the operator's attention. Scope: `read`. Not stable: a release may change it. */
  readonly attention: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly kind: "arrears" | "backupDamage" | "backupFailing" | "bankDifference" | "corrections" | "degraded" | "gaps" | "halted" | "joinRequests" | "lowBalance" | "mails" | "missingOrders" | "missingStatements" | "noDetails" | "noMembers" | "offline" | "oldBackup" | "overdue" | "parked" | "points" | "returned" | "sameDisk" | "silent" | "suspended" | "ties" | "toIssue" | "unmatched" | "unsent" | "votes";
      readonly count: number;
      /** The first few of the people, machines or faults concerned. */
      readonly names: ReadonlyArray<string>;
      /** The oldest billing run that is concerned. */
      readonly run?: number | undefined;
    }>;
  };
  /** Sums the prepaid balances, and lists the households that run out of money. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly points_balances: {
    readonly params: Record<string, never>;
    readonly result: {
      /** All positive balances, which the bank account and the cash must cover. */
      readonly heldCents: string;
      readonly arrearsCents: string;
      /** The most urgent first. */
      readonly homes: ReadonlyArray<{
        readonly member?: number | undefined;
        readonly name: string;
        readonly account: string;
        /** Negative: arrears. */
        readonly cents: string;
        /** 0 once the money has run out. */
        readonly daysLeft: number;
      }>;
    };
  };
  /** Compares the points in the ledger with those on the chain. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly points_compare: {
    readonly params: Record<string, never>;
    readonly result: {
      /** What the community owes the holders of points, according to each. */
      readonly ledgerCents: string;
      readonly chainCents: string;
      /** They add up to `ledgerCents` less `chainCents`. */
      readonly differences: ReadonlyArray<{
        readonly kind: "earlier" | "grants" | "rounding" | "unbilled" | "unexplained" | "unposted";
        readonly cents: string;
      }>;
      /** Whether the ledger has every issue and redemption. */
      readonly isPosted: boolean;
      readonly isAgreed: boolean;
      readonly pending: ReadonlyArray<{
        /** 0 for ties and for households that the register lacks. */
        readonly member: number;
        readonly name: string;
        /** Positive: points were issued, or money paid out, and the other half is missing. */
        readonly cents: string;
      }>;
      readonly settled: ReadonlyArray<{
        readonly source: string;
        readonly date: string;
        readonly name: string;
        readonly against: "cash" | "opening" | "writeOffs";
        readonly cents: string;
      }>;
    };
  };
  /** Posts the issues and redemptions that the ledger lacks, and returns their count. Scope: `bank`. Not stable: a release may change it. */
  readonly points_reconcile: {
    readonly params: Record<string, never>;
    readonly result: number;
  };
  /** Books the missing other half of points that were issued or paid out. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly points_settle: {
    readonly params: {
      /** The member's `id`, or 0 for ties and unregistered households. */
      readonly member: number;
      /** In cents, with the sign of `pending` in `points_compare`. */
      readonly cents: string;
      readonly against: "cash" | "writeOffs" | "opening";
    };
    readonly result: null;
  };
  /** Writes off the unexplained difference between the ledger and the chain. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly points_writeOff: {
    readonly params: {
      /** In cents: exactly the `unexplained` difference of `points_compare`. */
      readonly cents: string;
    };
    readonly result: null;
  };
  /** Takes back a booking of `points_settle`. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly points_unsettle: {
    readonly params: {
      readonly source: string;
    };
    readonly result: null;
  };
  /** Pays a household's points back, in cash or with the next payout file. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly points_payOut: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly id: number;
      /** In the currency, not in cents, such as "12.50". */
      readonly amount: string;
      readonly means: "cash" | "bank";
      /** 32 random hex digits. Repeating the payment with them within a month moves nothing. */
      readonly reference: string;
    };
    readonly result: {
      readonly isRepeated: boolean;
    };
  };
  /** Lists the reminders that are due or sent, and the costs of returned debits. Scope: `bank` or `read`. */
  readonly reminders_list: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly due: ReadonlyArray<{
        readonly name: string;
        readonly hasMail: boolean;
        readonly member: number;
        /** 1 is a friendly reminder, and 3 the last. */
        readonly level: number;
        readonly date: string;
        /** The member is asked to pay by this day. */
        readonly dueDate: string;
        readonly currency: string;
        readonly reference: string;
        /** Whether the bank had returned a debit of one of the items. */
        readonly hasReturn: boolean;
        readonly items: ReadonlyArray<{
          readonly number: string;
          /** The number as the member knows it. */
          readonly label: string;
          readonly date: string;
          readonly dueDate: string;
          /** What was open on the reminder's date. */
          readonly cents: string;
        }>;
      }>;
      readonly obstacles: ReadonlyArray<string>;
      readonly costs: ReadonlyArray<{
        readonly endToEndId: string;
        /** The number of the document that was debited. */
        readonly item: string;
        readonly member: number;
        readonly name: string;
        readonly date: string;
        readonly returnCode: string;
        readonly cents: string;
      }>;
      readonly sent: ReadonlyArray<{
        readonly member: number;
        /** 1 is a friendly reminder, and 3 the last. */
        readonly level: number;
        readonly date: string;
        /** The member is asked to pay by this day. */
        readonly dueDate: string;
        readonly currency: string;
        readonly reference: string;
        /** Whether the bank had returned a debit of one of the items. */
        readonly hasReturn: boolean;
        readonly items: ReadonlyArray<{
          readonly number: string;
          /** The number as the member knows it. */
          readonly label: string;
          readonly date: string;
          readonly dueDate: string;
          /** What was open on the reminder's date. */
          readonly cents: string;
        }>;
        readonly id: number;
        /** `uncertain`: its mail may or may not have left. */
        readonly delivery: "mailed" | "printed" | "uncertain";
        readonly name: string;
      }>;
    };
  };
  /** Mails the reminders that are due. Scope: `bank`. */
  readonly reminders_send: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member?: number | undefined;
      /** Goes ahead despite `obstacles`, such as a missing bank statement. */
      readonly acceptsObstacles?: boolean | undefined;
    };
    readonly result: {
      /** Not tried, because the server stopped working. Sending again continues with them. */
      readonly left: number;
      /** The server's last complaint; empty if there was none. */
      readonly error: string;
      readonly failed: number;
      readonly mailed: number;
      readonly uncertain: number;
    };
  };
  /** Records reminders that go by post, and returns their ids. Scope: `bank`. Not stable: a release may change it. */
  readonly reminders_print: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member?: number | undefined;
      /** Goes ahead despite `obstacles`, such as a missing bank statement. */
      readonly acceptsObstacles?: boolean | undefined;
      /** Only for members without a mail address. */
      readonly isWithoutMail?: boolean | undefined;
    };
    readonly result: {
      readonly ids: ReadonlyArray<number>;
    };
  };
  /** Returns reminders as one PDF. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly reminders_pdf: {
    readonly params: {
      readonly ids: ReadonlyArray<number>;
    };
    readonly result: FileLink;
  };
  /** Charges a member what the bank took for a returned debit. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly reminders_chargeCost: {
    readonly params: {
      readonly endToEndId: string;
    };
    readonly result: {
      readonly line: number;
    };
  };
  /** Withdraws a reminder. Scope: `bank`. Not stable: a release may change it. */
  readonly reminders_withdraw: {
    readonly params: {
      readonly id: number;
    };
    readonly result: null;
  };
  /** Shows what cancelling and reissuing would change. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly billing_previewReissue: {
    readonly params: {
      /** A document. Give this or `run`. */
      readonly number?: string | undefined;
      readonly run?: number | undefined;
    };
    readonly result: {
      readonly rows: ReadonlyArray<{
        /** The member's `id`. */
        readonly member: number;
        readonly memberNumber: string;
        readonly name: string;
        /** The numbers of the cancelled documents, of their cancellations and of the new ones. */
        readonly cancelled: ReadonlyArray<string>;
        readonly cancellations: ReadonlyArray<string>;
        readonly reissued: ReadonlyArray<string>;
        /** Gross; positive where the member pays. */
        readonly cancelledCents: string;
        readonly newCents: string;
      }>;
      /** Whether `reissue` may be false. */
      readonly canOnlyCancel: boolean;
      /** All cancelled documents, and all new ones with the cancellations, in the order of issue. */
      readonly cancelled: ReadonlyArray<string>;
      readonly documents: ReadonlyArray<string>;
      /** Missing and provisional values among those that changed since the close. */
      readonly findings: ReadonlyArray<{
        readonly kind: string;
        readonly text: string;
      }>;
    };
  };
  /** Cancels a document or a whole run, and issues it again from today's facts. Scope: `billing` and `sensitive`. */
  readonly billing_reissue: {
    readonly params: {
      /** It is printed on the new documents. */
      readonly reason: string;
      /** A document. Give this or `run`. */
      readonly number?: string | undefined;
      readonly run?: number | undefined;
      /** False only cancels, which a document of fees allows. */
      readonly reissue?: boolean | undefined;
      readonly allowGaps?: boolean | undefined;
      readonly allowProvisional?: boolean | undefined;
    };
    readonly result: {
      readonly rows: ReadonlyArray<{
        /** The member's `id`. */
        readonly member: number;
        readonly memberNumber: string;
        readonly name: string;
        /** The numbers of the cancelled documents, of their cancellations and of the new ones. */
        readonly cancelled: ReadonlyArray<string>;
        readonly cancellations: ReadonlyArray<string>;
        readonly reissued: ReadonlyArray<string>;
        /** Gross; positive where the member pays. */
        readonly cancelledCents: string;
        readonly newCents: string;
      }>;
      /** Whether `reissue` may be false. */
      readonly canOnlyCancel: boolean;
      /** All cancelled documents, and all new ones with the cancellations, in the order of issue. */
      readonly cancelled: ReadonlyArray<string>;
      readonly documents: ReadonlyArray<string>;
      /** Missing and provisional values among those that changed since the close. */
      readonly findings: ReadonlyArray<{
        readonly kind: string;
        readonly text: string;
      }>;
      readonly backupError?: string | undefined;
    };
  };
  /** Returns the billed days, and the energy of the last twelve billed months. Scope: `read`. Not stable: a release may change it. */
  readonly reports_overview: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly billed?: {
        readonly from: string;
        readonly to: string;
      } | undefined;
      readonly energy?: {
        readonly from: string;
        readonly to: string;
        readonly total: {
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        };
        readonly months: ReadonlyArray<{
          readonly date: string;
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        }>;
        /** Only of a short span. */
        readonly days?: ReadonlyArray<{
          readonly date: string;
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        }> | undefined;
        readonly savingCents?: string | undefined;
        /** How many members had energy, and how many of their invoices state a saving. */
        readonly memberCount: number;
        readonly saverCount: number;
      } | undefined;
      readonly unrecordedRuns: number;
    };
  };
  /** Reports the energy, the money and the open items of a span of days. Scope: `read`. */
  readonly reports_get: {
    readonly params: {
      /** The first day. */
      readonly from: string;
      /** The last day, which is included. */
      readonly to: string;
      /** Whether money counts on the days that were billed, or when it was booked. */
      readonly by?: "delivery" | "booking" | undefined;
    };
    readonly result: {
      readonly by: "booking" | "delivery";
      readonly energy: {
        readonly from: string;
        readonly to: string;
        readonly total: {
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        };
        readonly months: ReadonlyArray<{
          readonly date: string;
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        }>;
        /** Only of a short span. */
        readonly days?: ReadonlyArray<{
          readonly date: string;
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        }> | undefined;
        readonly savingCents?: string | undefined;
        /** How many members had energy, and how many of their invoices state a saving. */
        readonly memberCount: number;
        readonly saverCount: number;
      };
      readonly typicalDay: {
        /** The mean of each hour of the clock. */
        readonly hours: ReadonlyArray<{
          /** In millionths of a kWh. */
          readonly used: number;
          /** In millionths of a kWh. */
          readonly generated: number;
          /** From neighbours. In millionths of a kWh. */
          readonly bought: number;
          /** To neighbours. In millionths of a kWh. */
          readonly sold: number;
        }>;
        /** How many days it is the mean of. */
        readonly days: number;
      };
      readonly members: ReadonlyArray<{
        /** 0 stands for erased members, and has no number and no name. */
        readonly id: number;
        readonly number: string;
        readonly name: string;
        /** In millionths of a kWh. */
        readonly used: number;
        /** In millionths of a kWh. */
        readonly generated: number;
        /** From neighbours. In millionths of a kWh. */
        readonly bought: number;
        /** To neighbours. In millionths of a kWh. */
        readonly sold: number;
        /** Of all documents whose period ends in the span, with VAT. Positive where the member pays. */
        readonly grossCents: string;
        /** As the invoices state it; absent where none does. */
        readonly savingCents?: string | undefined;
      }>;
      /** The margin is sales less purchases; the result adds all other income and expenses. */
      readonly money: {
        readonly salesCents: string;
        readonly feesCents: string;
        readonly purchasesCents: string;
        readonly writeOffCents: string;
        readonly bankChargesCents: string;
        readonly otherCents: string;
        readonly vat: ReadonlyArray<{
          /** `charges` has the VAT that the community owes, and `credits` its input VAT. */
          readonly side: "charges" | "credits";
          readonly category: "AE" | "E" | "O" | "S";
          readonly ratePpm: string;
          readonly netCents: string;
          readonly vatCents: string;
        }>;
        readonly marginCents: string;
        readonly resultCents: string;
      };
      /** At the end of the last day. What is owed to members, and their points, is positive too. */
      readonly balances: {
        /** In cents. */
        readonly bank: string;
        /** In cents. */
        readonly cash: string;
        /** In cents. */
        readonly payable: string;
        /** In cents. */
        readonly points: string;
        /** In cents. */
        readonly receivable: string;
        /** In cents. */
        readonly unassigned: string;
      };
      readonly openItems: ReadonlyArray<{
        readonly item: string;
        /** What the operator knows the item by; empty for credit on account. */
        readonly label: string;
        readonly member: number;
        readonly name: string;
        readonly date: string;
        readonly openCents: string;
      }>;
    };
  };
  /** Reports a member's billed energy of one year, by month. Scope: `read`. Not stable: a release may change it. */
  readonly reports_member: {
    readonly params: {
      /** The member's `id`, not the member number. */
      readonly member: number;
      readonly year?: number | undefined;
    };
    readonly result: {
      /** Of all documents whose period ends in the span, with VAT. Positive where the member pays. */
      readonly grossCents: string;
      /** As the invoices state it; absent where none does. */
      readonly savingCents?: string | undefined;
      readonly from: string;
      readonly to: string;
      readonly total: {
        /** In millionths of a kWh. */
        readonly used: number;
        /** In millionths of a kWh. */
        readonly generated: number;
        /** From neighbours. In millionths of a kWh. */
        readonly bought: number;
        /** To neighbours. In millionths of a kWh. */
        readonly sold: number;
      };
      readonly months: ReadonlyArray<{
        readonly date: string;
        /** In millionths of a kWh. */
        readonly used: number;
        /** In millionths of a kWh. */
        readonly generated: number;
        /** From neighbours. In millionths of a kWh. */
        readonly bought: number;
        /** To neighbours. In millionths of a kWh. */
        readonly sold: number;
      }>;
      readonly years: ReadonlyArray<number>;
      readonly year: number;
    };
  };
  /** Returns the recent prices and traded energy of the prepaid markets. Scope: `read`. Not stable: a release may change it. */
  readonly reports_market: {
    readonly params: {
      readonly days: number;
    };
    readonly result: ReadonlyArray<{
      readonly market: {
        readonly id: string;
        readonly mechanism: string;
        readonly periodMs: string;
        readonly offsets: { readonly [Key in string]?: string };
        readonly params: { readonly [Key in string]?: null | string | boolean | ReadonlyArray<string> | ReadonlyArray<ReadonlyArray<string>> };
        readonly since?: string | undefined;
        readonly homes: string;
        readonly terms?: ReadonlyArray<{
          readonly from: string;
          readonly closed: boolean;
          readonly params: { readonly [Key in string]?: null | string | boolean | ReadonlyArray<string> | ReadonlyArray<ReadonlyArray<string>> };
        }> | undefined;
      };
      /** Whether homes bid; otherwise the market shares at one price. */
      readonly hasBids: boolean;
      /** How far wall clocks are ahead of chain time. */
      readonly aheadMs: number;
      readonly prices: {
        readonly at: {
          readonly height: string;
          readonly status: "confirmed" | "final";
        };
        readonly cursor?: string | undefined;
        readonly market: string;
        readonly from: string;
        readonly prices: ReadonlyArray<null | string>;
        readonly energies: ReadonlyArray<string>;
        readonly gridPrices?: ReadonlyArray<{
          readonly from: string;
          readonly retail: string;
          readonly feedIn: string;
        }> | undefined;
      };
    }>;
  };
  /** Returns the community's report for a span of days as a PDF. Scope: `billing` or `read`. */
  readonly reports_annual: {
    readonly params: {
      /** The first day. */
      readonly from: string;
      /** The last day, which is included. */
      readonly to: string;
      readonly language: "en" | "de" | "zh";
      /** Whether money counts on the days that were billed, or when it was booked. */
      readonly by?: "delivery" | "booking" | undefined;
    };
    readonly result: FileLink;
  };
  /** Returns every member's statement for a span of days, as a ZIP archive. Scope: `billing` or `read`. */
  readonly reports_statements: {
    readonly params: {
      /** The first day. */
      readonly from: string;
      /** The last day, which is included. */
      readonly to: string;
    };
    readonly result: FileLink;
  };
  /** Returns one member's statement for a span of days as a PDF. Scope: `billing` or `read`. */
  readonly reports_statement: {
    readonly params: {
      /** The first day. */
      readonly from: string;
      /** The last day, which is included. */
      readonly to: string;
      /** The member's `id`, not the member number. */
      readonly member: number;
    };
    readonly result: FileLink;
  };
  /** Sets the usual supplier's prices for members who have none of their own. Scope: `billing`. Not stable: a release may change it. */
  readonly reports_setSupplier: {
    readonly params: {
      /** In the currency per kWh, such as "0.0803". */
      readonly buy: string;
      /** In the currency per kWh, such as "0.0803". */
      readonly sell: string;
    };
    readonly result: {
      readonly count: number;
    };
  };
  /** Reads the energy of runs that an earlier release closed into the reports. Scope: `billing`. Not stable: a release may change it. */
  readonly reports_catchUp: {
    readonly params: Record<string, never>;
    readonly result: null;
  };
  /** Exports the member list as a CSV file that can be imported again. Scope: `members` or `read`. */
  readonly members_exportList: {
    readonly params: {
      readonly language: "en" | "de" | "zh";
    };
    readonly result: FileLink;
  };
  /** Lists what the last restore could not bring back. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly restore_report: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<string>;
  };
  /** Dismisses the report of the last restore. Scope: `settings`. Not stable: a release may change it. */
  readonly restore_dismiss: {
    readonly params: Record<string, never>;
    readonly result: null;
  };
  /** Says which neighbours hold a copy of the register, and how old it is. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly recovery_status: {
    readonly params: Record<string, never>;
    readonly result: {
      /** Absent without a recovery code. */
      readonly codeMadeMs?: number | undefined;
      readonly failure?: "noRoom" | "other" | "tooLarge" | undefined;
      readonly holders: ReadonlyArray<{
        readonly name: string;
        /** `older`: the centre has a newer copy. `none` includes nodes of earlier releases. */
        readonly state: "current" | "declined" | "noRoom" | "none" | "older";
        /** When the copy that it holds was made. */
        readonly madeMs?: number | undefined;
        /** Whether its copy still has a member who has been erased. */
        readonly hasErased: boolean;
        /** Copies from before a restore of the centre. */
        readonly formerCopies: number;
      }>;
      readonly nowMs: number;
    };
  };
  /** Says from which day values are rounded before their sums are published. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly rounding_get: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly from?: string | undefined;
      readonly firstOpenDay: string;
      readonly coversAllDays: boolean;
      readonly isFixed: boolean;
    };
  };
  /** Sets the day from which values are rounded before their sums are published. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly rounding_set: {
    readonly params: {
      /** A day such as 2026-04-01, or `none`. */
      readonly from: string;
    };
    readonly result: null;
  };
  /** Returns how often the community bills, and how it numbers documents. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly billing_schedule: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly months: 1 | 3 | 6 | 12;
      readonly numberPattern: string;
      readonly asksBeforeImport: boolean;
      readonly firstDay: string;
      readonly hasRuns: boolean;
      readonly nextNumber: string;
    };
  };
  /** Changes the billing period, the numbering or the questions of imports. Scope: `billing`. Not stable: a release may change it. */
  readonly billing_setSchedule: {
    readonly params: {
      /** The length of a billing period. */
      readonly months?: 1 | 3 | 6 | 12 | undefined;
      /** Of the first run; empty for the first day with values. */
      readonly firstDay?: string | "" | undefined;
      readonly numberPattern?: string | undefined;
      /** The counter in the next document's number. */
      readonly nextCount?: number | undefined;
      readonly asksBeforeImport?: boolean | undefined;
    };
    readonly result: null;
  };
  /** Counts the days of the open period that are due, and those that are complete. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly billing_openDays: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly completeDays: number;
      readonly dueDays: number;
    };
  };
  /** Returns the community's details, its logo and its operators. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly settings_get: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly details: {
        readonly name: string;
        /** An IANA time zone. */
        readonly zone: string;
        /** Its lines are separated by line feeds. */
        readonly address: string;
        /** ISO 3166-1 alpha-2. */
        readonly country: string;
        readonly vatId: string;
        readonly iban: string;
        readonly bic: string;
        /** The SEPA creditor identifier, without which there are no direct debits. */
        readonly creditorId: string;
        readonly mail: string;
        /** For members who have chosen none. */
        readonly language: "de" | "en" | "zh";
        /** An invoice is due this many days after its date. */
        readonly dueDays: number;
        /** Printed below the totals of each invoice. */
        readonly footer: string;
      };
      readonly logoUrl?: string | undefined;
      readonly operators: ReadonlyArray<string>;
      readonly auditors: ReadonlyArray<string>;
      readonly invitations: number;
    };
  };
  /** Changes the community's details that are given, and keeps the others. Scope: `settings` and `sensitive`. Not stable: a release may change it. */
  readonly settings_save: {
    readonly params: {
      readonly name?: string | undefined;
      readonly address?: string | undefined;
      readonly country?: string | undefined;
      readonly vatId?: string | undefined;
      readonly iban?: string | undefined;
      readonly bic?: string | undefined;
      readonly creditorId?: string | undefined;
      readonly mail?: string | undefined;
      readonly language?: "en" | "de" | "zh" | undefined;
      /** An invoice is due this many days after its date. */
      readonly dueDays?: number | undefined;
      readonly footer?: string | undefined;
    };
    readonly result: null;
  };
  /** Sets the logo on documents, or removes it. Scope: `settings` and `sensitive`. Not stable: a release may change it. */
  readonly settings_setLogo: {
    readonly params: {
      /** The `id` of an uploaded file. */
      readonly upload?: string | undefined;
    };
    readonly result: null;
  };
  /** Lists the tariffs and price series of sharing, or the prices of prepaid markets. Scope: `billing` or `read`. */
  readonly tariffs_list: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly sharing?: {
        readonly key: "as-delivered" | "dynamic" | "priority" | "static";
        readonly fallbackKey?: "as-delivered" | "dynamic" | "priority" | "static" | undefined;
        readonly correctsClosedDays: boolean;
        readonly versions: ReadonlyArray<{
          readonly number: number;
          readonly from: string;
          readonly until?: string | undefined;
          readonly reached: ReadonlyArray<{
            readonly run: number;
            readonly from: string;
            readonly to: string;
          }>;
          readonly state: "coming" | "current" | "past";
          /** The first local day on which this version holds, in days since 1970-01-01. */
          readonly fromDay: number;
          /** VAT on what the community charges. */
          readonly chargeVatPpm: string;
          /** VAT on what it credits to a member whose VAT status is `liable`. */
          readonly creditVatPpm: string;
          /** In ascending order of their numbers. */
          readonly groups: ReadonlyArray<{
            /** Stands for the group in commitments. */
            readonly number: number;
            readonly name: string;
            /** What a member pays, and is paid, for a shared kWh. */
            readonly buy: ReadonlyArray<{
              /** The season, as month x 100 + day, both included. It may span the new year. */
              readonly firstDate: number;
              readonly lastDate: number;
              /** Bit 0 is Monday and bit 6 is Sunday. */
              readonly weekdays: number;
              /** Minutes on the local clock, the end excluded. They may span midnight. */
              readonly fromMinute: number;
              readonly untilMinute: number;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
              readonly base: string;
              readonly index?: string | undefined;
              readonly factorPpm: string;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly floor?: string | undefined;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly cap?: string | undefined;
            }>;
            readonly sell: ReadonlyArray<{
              /** The season, as month x 100 + day, both included. It may span the new year. */
              readonly firstDate: number;
              readonly lastDate: number;
              /** Bit 0 is Monday and bit 6 is Sunday. */
              readonly weekdays: number;
              /** Minutes on the local clock, the end excluded. They may span midnight. */
              readonly fromMinute: number;
              readonly untilMinute: number;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
              readonly base: string;
              readonly index?: string | undefined;
              readonly factorPpm: string;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly floor?: string | undefined;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly cap?: string | undefined;
            }>;
            /** The same for the rest of the energy; absent where that is the suppliers' business. */
            readonly restBuy?: ReadonlyArray<{
              /** The season, as month x 100 + day, both included. It may span the new year. */
              readonly firstDate: number;
              readonly lastDate: number;
              /** Bit 0 is Monday and bit 6 is Sunday. */
              readonly weekdays: number;
              /** Minutes on the local clock, the end excluded. They may span midnight. */
              readonly fromMinute: number;
              readonly untilMinute: number;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
              readonly base: string;
              readonly index?: string | undefined;
              readonly factorPpm: string;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly floor?: string | undefined;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly cap?: string | undefined;
            }> | undefined;
            readonly restSell?: ReadonlyArray<{
              /** The season, as month x 100 + day, both included. It may span the new year. */
              readonly firstDate: number;
              readonly lastDate: number;
              /** Bit 0 is Monday and bit 6 is Sunday. */
              readonly weekdays: number;
              /** Minutes on the local clock, the end excluded. They may span midnight. */
              readonly fromMinute: number;
              readonly untilMinute: number;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
              readonly base: string;
              readonly index?: string | undefined;
              readonly factorPpm: string;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly floor?: string | undefined;
              /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
              readonly cap?: string | undefined;
            }> | undefined;
            readonly fees: ReadonlyArray<{
              readonly name: string;
              readonly per: "day" | "kWh-bought" | "kWh-sold" | "month";
              /** In 10^-5 of the currency, before VAT: "150000" is 1.50. */
              readonly amount: string;
            }>;
          }>;
        }>;
        readonly indexes: ReadonlyArray<{
          readonly name: string;
          readonly untilMs?: number | undefined;
          readonly corrections?: ReadonlyArray<{
            readonly atMs: number;
            readonly fromMs: number;
            readonly untilMs: number;
          }> | undefined;
        }>;
        /** The first day that is billed next, once there are values. */
        readonly firstOpenDay?: string | undefined;
        /** Whether a tariff holds on that day, or else today. */
        readonly hasTariff: boolean;
      } | undefined;
      readonly markets: ReadonlyArray<{
        readonly id: string;
        readonly isOpen: boolean;
        readonly sharesByMeter: boolean;
        readonly terms: ReadonlyArray<{
          readonly fromMs: number;
          readonly isClosed: boolean;
          /** In 10^-d of the currency per kWh, where d is `priceDecimals` of `session`. */
          readonly retail: string;
          /** In 10^-d of the currency per kWh, where d is `priceDecimals` of `session`. */
          readonly feedIn: string;
          readonly bands: ReadonlyArray<{
            /** First day of its season: month x 100 + day. */
            readonly season: number;
            /** Minute of the local day from which on it holds. */
            readonly fromMinute: number;
            /** In 10^-d of the currency per kWh, where d is `priceDecimals` of `session`. */
            readonly retail: string;
            /** In 10^-d of the currency per kWh, where d is `priceDecimals` of `session`. */
            readonly feedIn: string;
            /** Bit 0 is Monday. A band without them holds on the days that no other band names. */
            readonly weekdays?: number | undefined;
          }>;
          readonly sharesEnergy: boolean;
          /** In 10^-d of the currency per kWh, where d is `priceDecimals` of `session`. */
          readonly price?: string | undefined;
          readonly maxOrders?: number | undefined;
        }>;
      }>;
      readonly hasTariff: boolean;
    };
  };
  /** Shows a new tariff, its doubts, and its effect on recent values. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly tariffs_preview: {
    readonly params: {
      /** One price for buying, one for selling, and a monthly fee. */
      readonly form?: {
        readonly from: string;
        /** What a member pays per kWh: in the currency before VAT, such as "0.12". */
        readonly buy: string;
        /** What a member is paid per kWh, in the currency before VAT. */
        readonly sell: string;
        /** In the currency before VAT, such as "1.50". */
        readonly monthlyFee: string;
        /** In percent, such as "20". Default: 0. */
        readonly vat?: string | undefined;
        /** In percent, such as "20". Default: 0. */
        readonly creditVat?: string | undefined;
      } | undefined;
      /** The keys of a tariff file, with its units: the currency, and percent. */
      readonly tariff?: {
        readonly from: string;
        /** In percent, such as "20". Default: 0. */
        readonly vat?: string | undefined;
        /** In percent, such as "20". Default: 0. */
        readonly creditVat?: string | undefined;
        readonly group: unknown;
      } | undefined;
      /** The `id` of an uploaded tariff file. */
      readonly upload?: string | undefined;
    };
    readonly result: {
      readonly tariff: {
        /** The first local day on which this version holds, in days since 1970-01-01. */
        readonly fromDay: number;
        /** VAT on what the community charges. */
        readonly chargeVatPpm: string;
        /** VAT on what it credits to a member whose VAT status is `liable`. */
        readonly creditVatPpm: string;
        /** In ascending order of their numbers. */
        readonly groups: ReadonlyArray<{
          /** Stands for the group in commitments. */
          readonly number: number;
          readonly name: string;
          /** What a member pays, and is paid, for a shared kWh. */
          readonly buy: ReadonlyArray<{
            /** The season, as month x 100 + day, both included. It may span the new year. */
            readonly firstDate: number;
            readonly lastDate: number;
            /** Bit 0 is Monday and bit 6 is Sunday. */
            readonly weekdays: number;
            /** Minutes on the local clock, the end excluded. They may span midnight. */
            readonly fromMinute: number;
            readonly untilMinute: number;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
            readonly base: string;
            readonly index?: string | undefined;
            readonly factorPpm: string;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly floor?: string | undefined;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly cap?: string | undefined;
          }>;
          readonly sell: ReadonlyArray<{
            /** The season, as month x 100 + day, both included. It may span the new year. */
            readonly firstDate: number;
            readonly lastDate: number;
            /** Bit 0 is Monday and bit 6 is Sunday. */
            readonly weekdays: number;
            /** Minutes on the local clock, the end excluded. They may span midnight. */
            readonly fromMinute: number;
            readonly untilMinute: number;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
            readonly base: string;
            readonly index?: string | undefined;
            readonly factorPpm: string;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly floor?: string | undefined;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly cap?: string | undefined;
          }>;
          /** The same for the rest of the energy; absent where that is the suppliers' business. */
          readonly restBuy?: ReadonlyArray<{
            /** The season, as month x 100 + day, both included. It may span the new year. */
            readonly firstDate: number;
            readonly lastDate: number;
            /** Bit 0 is Monday and bit 6 is Sunday. */
            readonly weekdays: number;
            /** Minutes on the local clock, the end excluded. They may span midnight. */
            readonly fromMinute: number;
            readonly untilMinute: number;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
            readonly base: string;
            readonly index?: string | undefined;
            readonly factorPpm: string;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly floor?: string | undefined;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly cap?: string | undefined;
          }> | undefined;
          readonly restSell?: ReadonlyArray<{
            /** The season, as month x 100 + day, both included. It may span the new year. */
            readonly firstDate: number;
            readonly lastDate: number;
            /** Bit 0 is Monday and bit 6 is Sunday. */
            readonly weekdays: number;
            /** Minutes on the local clock, the end excluded. They may span midnight. */
            readonly fromMinute: number;
            readonly untilMinute: number;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. The price is `factorPpm x index + base`, or `base` alone without an index. */
            readonly base: string;
            readonly index?: string | undefined;
            readonly factorPpm: string;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly floor?: string | undefined;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly cap?: string | undefined;
          }> | undefined;
          readonly fees: ReadonlyArray<{
            readonly name: string;
            readonly per: "day" | "kWh-bought" | "kWh-sold" | "month";
            /** In 10^-5 of the currency, before VAT: "150000" is 1.50. */
            readonly amount: string;
          }>;
        }>;
      };
      readonly from: string;
      readonly ungrouped: ReadonlyArray<string>;
      readonly isRetroactive: boolean;
      /** Where a later version takes over. */
      readonly until?: string | undefined;
      readonly reached: ReadonlyArray<{
        readonly run: number;
        readonly from: string;
        readonly to: string;
      }>;
      readonly listedFees: ReadonlyArray<{
        readonly per: "month" | "once" | "year";
        /** `point`: once for each metering point. */
        readonly each: "member" | "point";
        readonly members: "all" | "withMeter" | "withoutMeter";
        readonly cents: string;
        readonly vatPpm: string;
        /** Empty for "Membership fee" in each member's language. */
        readonly name: string;
        /** The members' price groups, of which the first is also named ''. Empty for all members. */
        readonly groups: ReadonlyArray<string>;
      }>;
      readonly doubts: ReadonlyArray<string>;
      readonly effect: "noIndex" | "noValues" | {
        readonly from: string;
        readonly to: string;
        readonly sharedMicroKwh: ReadonlyArray<string>;
        /** With VAT; positive where the member pays. Rounded once, so an invoice can differ by cents. */
        readonly members: ReadonlyArray<{
          readonly id: number;
          readonly name: string;
          readonly cents: ReadonlyArray<string>;
        }>;
      };
    };
  };
  /** Publishes a tariff for sharing, from `form`, `tariff` or `upload`. Scope: `billing` and `sensitive`. */
  readonly tariffs_publish: {
    readonly params: {
      /** One price for buying, one for selling, and a monthly fee. */
      readonly form?: {
        readonly from: string;
        /** What a member pays per kWh: in the currency before VAT, such as "0.12". */
        readonly buy: string;
        /** What a member is paid per kWh, in the currency before VAT. */
        readonly sell: string;
        /** In the currency before VAT, such as "1.50". */
        readonly monthlyFee: string;
        /** In percent, such as "20". Default: 0. */
        readonly vat?: string | undefined;
        /** In percent, such as "20". Default: 0. */
        readonly creditVat?: string | undefined;
      } | undefined;
      /** The keys of a tariff file, with its units: the currency, and percent. */
      readonly tariff?: {
        readonly from: string;
        /** In percent, such as "20". Default: 0. */
        readonly vat?: string | undefined;
        /** In percent, such as "20". Default: 0. */
        readonly creditVat?: string | undefined;
        readonly group: unknown;
      } | undefined;
      /** The `id` of an uploaded tariff file. */
      readonly upload?: string | undefined;
    };
    readonly result: {
      readonly number: number;
      readonly from: string;
      /** False if the chain had this version already. */
      readonly isNew: boolean;
      /** Whether this command published it after it began to hold. */
      readonly isRetroactive: boolean;
      /** The last closed day, if the tariff begins on or before it. */
      readonly closedUntil?: string | undefined;
      /** The price series that it uses. */
      readonly indexes: ReadonlyArray<string>;
      /** The names of the fees that went into the register's list, if there are any. */
      readonly listedFees?: ReadonlyArray<string> | undefined;
    };
  };
  /** Shows how a file of market prices is read, and what it would publish. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly tariffs_previewIndex: {
    readonly params: {
      /** The name by which tariffs refer to the series. */
      readonly name: string;
      /** The `id` of an uploaded file. */
      readonly upload: string;
      readonly sheet?: string | undefined;
      /** The price column: its number from 1, or a part of its title. */
      readonly column?: string | undefined;
      /** The bidding zone, where the file has several. */
      readonly area?: string | undefined;
      /** The file's unit, such as EUR/MWh or ct/kWh. */
      readonly unit?: string | undefined;
      /** Of times without an offset. */
      readonly timezone?: string | undefined;
      readonly dates?: "dmy" | "mdy" | undefined;
      /** What 1 of the file's currency is worth in the community's. */
      readonly rate?: string | undefined;
    };
    readonly result: {
      readonly found: {
        /** The name of its format or profile. */
        readonly format: string;
        /** Those that look like tables of prices. */
        readonly sheets: ReadonlyArray<string>;
        readonly sheet?: string | undefined;
        /** Those that may hold prices, with their numbers from 1. */
        readonly columns: ReadonlyArray<{
          readonly number: number;
          readonly title: string;
        }>;
        readonly column?: number | undefined;
        readonly areas: ReadonlyArray<string>;
        readonly area?: string | undefined;
        readonly unit?: string | undefined;
        /** The file's currency, if it is not the community's. */
        readonly foreignCurrency?: string | undefined;
        /** Absent where every time has an offset. */
        readonly zone?: string | undefined;
        /** What the file does not say, and was taken as release 0.7.0 took it. */
        readonly assumptions: ReadonlyArray<string>;
      };
      readonly error: string;
    } | {
      readonly found: {
        /** The name of its format or profile. */
        readonly format: string;
        /** Those that look like tables of prices. */
        readonly sheets: ReadonlyArray<string>;
        readonly sheet?: string | undefined;
        /** Those that may hold prices, with their numbers from 1. */
        readonly columns: ReadonlyArray<{
          readonly number: number;
          readonly title: string;
        }>;
        readonly column?: number | undefined;
        readonly areas: ReadonlyArray<string>;
        readonly area?: string | undefined;
        readonly unit?: string | undefined;
        /** The file's currency, if it is not the community's. */
        readonly foreignCurrency?: string | undefined;
        /** Absent where every time has an offset. */
        readonly zone?: string | undefined;
        /** What the file does not say, and was taken as release 0.7.0 took it. */
        readonly assumptions: ReadonlyArray<string>;
      };
      readonly preview: {
        readonly file: {
          readonly count: number;
          readonly fromMs: number;
          readonly untilMs: number;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly lowest: string;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. Over time, without the gaps. */
          readonly mean: string;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly highest: string;
        };
        readonly from: string;
        readonly to: string;
        /** The published prices of the same time, or else the last ones. */
        readonly compared?: {
          readonly count: number;
          readonly fromMs: number;
          readonly untilMs: number;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly lowest: string;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. Over time, without the gaps. */
          readonly mean: string;
          /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
          readonly highest: string;
        } | undefined;
        readonly fresh: number;
        readonly known: number;
        readonly correctable: number;
        readonly final: number;
        readonly notes: ReadonlyArray<string>;
        readonly doubts: ReadonlyArray<string>;
        readonly curves: {
          readonly file: ReadonlyArray<{
            readonly startMs: number;
            readonly endMs: number;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly price: string;
          }>;
          readonly published: ReadonlyArray<{
            readonly startMs: number;
            readonly endMs: number;
            /** In 10^-5 of the currency per kWh, before VAT: "12000" is 0.12. */
            readonly price: string;
          }>;
        };
      };
    };
  };
  /** Publishes the market prices of a file as a series that tariffs can follow. Scope: `billing` and `sensitive`. */
  readonly tariffs_publishIndex: {
    readonly params: {
      /** The name by which tariffs refer to the series. */
      readonly name: string;
      /** The `id` of an uploaded file. */
      readonly upload: string;
      readonly sheet?: string | undefined;
      /** The price column: its number from 1, or a part of its title. */
      readonly column?: string | undefined;
      /** The bidding zone, where the file has several. */
      readonly area?: string | undefined;
      /** The file's unit, such as EUR/MWh or ct/kWh. */
      readonly unit?: string | undefined;
      /** Of times without an offset. */
      readonly timezone?: string | undefined;
      readonly dates?: "dmy" | "mdy" | undefined;
      /** What 1 of the file's currency is worth in the community's. */
      readonly rate?: string | undefined;
    };
    readonly result: {
      readonly name: string;
      /** How many prices were new, how many the chain had, and how many replaced others. */
      readonly published: number;
      readonly known: number;
      readonly corrected: number;
      /** How many of the new prices had begun to hold. */
      readonly retroactive: number;
      readonly from: string;
      readonly to: string;
    };
  };
  /** Publishes market prices, and replaces published ones of days that are not closed. Scope: `billing` and `sensitive`. */
  readonly tariffs_correctIndex: {
    readonly params: {
      /** The name by which tariffs refer to the series. */
      readonly name: string;
      /** The `id` of an uploaded file. */
      readonly upload: string;
      readonly sheet?: string | undefined;
      /** The price column: its number from 1, or a part of its title. */
      readonly column?: string | undefined;
      /** The bidding zone, where the file has several. */
      readonly area?: string | undefined;
      /** The file's unit, such as EUR/MWh or ct/kWh. */
      readonly unit?: string | undefined;
      /** Of times without an offset. */
      readonly timezone?: string | undefined;
      readonly dates?: "dmy" | "mdy" | undefined;
      /** What 1 of the file's currency is worth in the community's. */
      readonly rate?: string | undefined;
    };
    readonly result: {
      readonly name: string;
      /** How many prices were new, how many the chain had, and how many replaced others. */
      readonly published: number;
      readonly known: number;
      readonly corrected: number;
      /** How many of the new prices had begun to hold. */
      readonly retroactive: number;
      readonly from: string;
      readonly to: string;
    };
  };
  /** Shows the effect of another allocation key on recent values. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly tariffs_previewKey: {
    readonly params: {
      readonly key: "dynamic" | "static" | "priority" | "as-delivered";
    };
    readonly result: "noIndex" | "noValues" | {
      readonly from: string;
      readonly to: string;
      readonly sharedMicroKwh: ReadonlyArray<string>;
      /** With VAT; positive where the member pays. Rounded once, so an invoice can differ by cents. */
      readonly members: ReadonlyArray<{
        readonly id: number;
        readonly name: string;
        readonly cents: ReadonlyArray<string>;
      }>;
    };
  };
  /** Sets the allocation key of sharing. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly tariffs_setKey: {
    readonly params: {
      readonly key: "dynamic" | "static" | "priority" | "as-delivered";
      readonly from?: string | undefined;
    };
    readonly result: {
      readonly key: "as-delivered" | "dynamic" | "priority" | "static";
    };
  };
  /** Shows what new prices of a prepaid market would change. Scope: `billing` or `read`. Not stable: a release may change it. */
  readonly tariffs_previewProposal: {
    readonly params: {
      readonly market: string;
      /** In the currency per kWh, such as "0.30". Those left out keep their values. */
      readonly prices: { readonly [Key in "retail" | "feedIn" | "price"]?: string };
      readonly from?: string | undefined;
      /** A new limit of orders in a delivery period. */
      readonly maxOrders?: number | undefined;
    };
    readonly result: {
      readonly fromMs: number;
      readonly differences: ReadonlyArray<{
        /** The parameter, as a genesis file names it. */
        readonly name: string;
        /** Empty for a list without entries. */
        readonly before: string;
        readonly after: string;
      }>;
      readonly doubts: ReadonlyArray<string>;
    };
  };
  /** Proposes new prices of a prepaid market to the validators. Scope: `billing` and `sensitive`. Not stable: a release may change it. */
  readonly tariffs_propose: {
    readonly params: {
      readonly market: string;
      /** In the currency per kWh, such as "0.30". Those left out keep their values. */
      readonly prices: { readonly [Key in "retail" | "feedIn" | "price"]?: string };
      readonly from?: string | undefined;
      /** A new limit of orders in a delivery period. */
      readonly maxOrders?: number | undefined;
    };
    readonly result: {
      readonly isOpen: boolean;
    };
  };
  /** Lists the open proposals and their votes. Scope: `settings` or `read`. Not stable: a release may change it. */
  readonly votes_list: {
    readonly params: Record<string, never>;
    readonly result: ReadonlyArray<{
      readonly id: string;
      readonly kind: string;
      /** What the kind, the market and the differences do not say. */
      readonly details?: string | undefined;
      readonly market: string;
      /** When new parameters or a closing take effect, chain ms. */
      readonly fromMs?: number | undefined;
      /** Empty for a new market, and for other kinds than `terms`. */
      readonly differences: ReadonlyArray<{
        /** The parameter, as a genesis file names it. */
        readonly name: string;
        /** Empty for a list without entries. */
        readonly before: string;
        readonly after: string;
      }>;
      readonly proposer: string;
      readonly untilMs: number;
      readonly approvals: ReadonlyArray<string>;
      readonly objections: ReadonlyArray<string>;
      /** The approvals that it still needs. */
      readonly missing: number;
      readonly ownVote?: "against" | "for" | undefined;
      /** Where the centre can vote: `nowhere` if it is no validator. */
      readonly place: "console" | "nowhere" | "terminal";
    }>;
  };
  /** Casts the centre's vote on a proposal. Scope: `settings` and `sensitive`. Not stable: a release may change it. */
  readonly votes_cast: {
    readonly params: {
      readonly id: string;
      readonly isFor: boolean;
    };
    readonly result: null;
  };
  /** Lists the ties to other communities, with their balances. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly ties_list: {
    readonly params: Record<string, never>;
    readonly result: {
      readonly ties: ReadonlyArray<{
        readonly account: string;
        readonly name: string;
        readonly market: string;
        readonly peerMarket: string;
        readonly status: "closed" | "frozen" | "open" | "paused";
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly balance: string;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly limit: string;
        /** In 10^-(d+3) of the currency, where d is `priceDecimals` of `session`. */
        readonly lockedMoney: string;
        readonly isLocal: boolean;
        readonly isNearLimit: boolean;
        readonly overdueLocks: number;
        /** What the other centre's payment quotes. */
        readonly reference: string;
        readonly centre?: {
          readonly name: string;
          readonly iban: string;
        } | undefined;
        readonly isInterrupted: boolean;
        readonly payouts: ReadonlyArray<{
          /** Of the document or opening item, PAYOUT and 16 characters, or CREDIT and the member's id. */
          readonly number: string;
          readonly kind: "credit" | "invoice" | "opening" | "payout" | "selfBilling";
          /** Of an opening item: its number as the former books wrote it. */
          readonly label: string;
          /** Only a document has one. */
          readonly run?: number | undefined;
          /** Negative for the other centre of a tie. */
          readonly member: number;
          readonly memberNumber: string;
          readonly name: string;
          /** Positive where the member pays. */
          readonly cents: string;
          readonly currency: string;
          readonly reference: string;
          readonly date: string;
          readonly dueDate: string;
          readonly ageDays: number;
          /** False while the member has not been given the document. */
          readonly isSent: boolean;
          readonly sentMs?: number | undefined;
          readonly state: "inFile" | "open" | "overdue" | "returned";
          /** The bank's reason for a return, such as AM04; may be empty. */
          readonly returnCode: string;
          readonly hindrance?: "address" | "closed" | "currency" | "erased" | "iban" | "lapsed" | "mandate" | "netted" | "notSepa" | "outdated" | "owes" | "ownAddress" | "revoked" | "suspended" | "transfer" | "unassigned" | "unsent" | undefined;
          /** What is left of `cents` after the set-off that the next file or reminder makes. */
          readonly fileCents: string;
          /** The highest level of a reminder that named it; 0 without one. */
          readonly reminderLevel: number;
        }>;
      }>;
      readonly nowMs: number;
    };
  };
  /** Lists the energy that was traded over a tie, by period. Scope: `bank` or `read`. Not stable: a release may change it. */
  readonly ties_flow: {
    readonly params: {
      /** The tie's `account` in `ties_list`. */
      readonly account: string;
      readonly fromMs: number;
      readonly toMs: number;
    };
    readonly result: {
      readonly periodMs: number;
      readonly exportW: number;
      readonly importW: number;
      readonly flows: ReadonlyArray<{
        readonly startMs: number;
        readonly exportWh: number;
        readonly importWh: number;
        readonly pendingWh: number;
      }>;
    };
  };
  /** Sets the name and the IBAN of a tie's other centre. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ties_saveCentre: {
    readonly params: {
      /** The tie's `account` in `ties_list`. */
      readonly account: string;
      readonly name: string;
      readonly iban: string;
    };
    readonly result: null;
  };
  /** Squares what this community owes on a tie, which becomes an open item. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ties_square: {
    readonly params: {
      /** The tie's `account` in `ties_list`. */
      readonly account: string;
    };
    readonly result: {
      readonly item?: string | undefined;
    };
  };
  /** Books the payment of a tie's other centre without a statement. Scope: `bank` and `sensitive`. Not stable: a release may change it. */
  readonly ties_bookPayment: {
    readonly params: {
      /** The tie's `account` in `ties_list`. */
      readonly account: string;
      /** In cents. */
      readonly cents: string;
      readonly day: string;
      /** Tells several payments of one day apart. Default: 1. */
      readonly number?: number | undefined;
    };
    readonly result: null;
  };
}

// The versions of the Austrian market processes (ebutilities.at), and from which day each holds.
// A new version is a new row, and the old row stays so that its late answers are read.
import { parseDay } from '../../../bills/src/sharing/calendar.js';

export const EDA_ZONE = 'Europe/Vienna';

export interface ProcessVersion {
  readonly process: string;
  /** The first day. A row without one is an earlier version that Busbar only reads. */
  readonly from?: string;
  /** Mails name the version of the process's schema set, which may differ from its own. */
  readonly schemaSet?: string;
  /** The schema of each message, and the schema's version. */
  readonly messages: Readonly<Record<string, string>>;
}

export const VERSIONS: readonly ProcessVersion[] = [
  { process: 'CR_MSG', messages: { DATEN_CRMSG: 'ConsumptionRecord 01.30' } },
  { process: 'CR_MSG', messages: { DATEN_CRMSG: 'ConsumptionRecord 01.31' } },
  { process: 'CR_MSG', messages: { DATEN_CRMSG: 'ConsumptionRecord 01.40' } },
  {
    process: 'CR_MSG',
    from: '2026-10-05',
    schemaSet: '03.20',
    messages: { DATEN_CRMSG: 'ConsumptionRecord 01.41' },
  },
  {
    process: 'CR_REQ_PT',
    from: '2026-10-05',
    schemaSet: '03.00',
    messages: {
      ANFORDERUNG_PT: 'CPRequest 01.12',
      ANTWORT_PT: 'CPNotification 01.13',
      ABLEHNUNG_PT: 'CPNotification 01.13',
    },
  },
  {
    process: 'EC_PODLIST',
    from: '2026-10-05',
    schemaSet: '02.10',
    messages: {
      ANFORDERUNG_ECP: 'CPRequest 01.12',
      SENDEN_ECP: 'ECMPList 01.20',
      ABLEHNUNG_ECP: 'CPNotification 01.13',
    },
  },
  {
    process: 'EC_REQ_ONL',
    from: '2026-10-05',
    schemaSet: '02.40',
    messages: {
      ANFORDERUNG_ECON: 'CMRequest 01.30',
      ANTWORT_ECON: 'CMNotification 01.20',
      ZUSTIMMUNG_ECON: 'CMNotification 01.20',
      ABLEHNUNG_ECON: 'CMNotification 01.20',
      ABBRUCH_ECON: 'CMNotification 01.20',
      ABSCHLUSS_ECON: 'ECMPList 01.20',
    },
  },
  {
    process: 'EC_PRTFACT_CHANGE',
    from: '2026-10-05',
    schemaSet: '01.10',
    messages: {
      ANFORDERUNG_CPF: 'ECMPList 01.20',
      ANTWORT_CPF: 'CPNotification 01.13',
      ABLEHNUNG_CPF: 'CPNotification 01.13',
    },
  },
  {
    process: 'CM_REV_SP',
    from: '2026-10-05',
    schemaSet: '01.30',
    messages: {
      AUFHEBUNG_CCMS: 'CMRevoke 01.10',
      ANTWORT_CCMS: 'CMNotification 01.20',
      ABLEHNUNG_CCMS: 'CMNotification 01.20',
    },
  },
  {
    process: 'CM_REV_CUS',
    from: '2026-10-05',
    schemaSet: '01.20',
    messages: { AUFHEBUNG_CCMC: 'CMRevoke 01.10' },
  },
  {
    process: 'CM_REV_IMP',
    from: '2026-10-05',
    schemaSet: '01.30',
    messages: { AUFHEBUNG_CCMI: 'CMRevoke 01.10' },
  },
];

/** The version in which a request is written on a day. Rows of one process are in order. */
export function selectVersion(code: string, day: number, versions = VERSIONS): ProcessVersion {
  const rows = versions.filter(({ messages }) => Object.hasOwn(messages, code));
  const begun = rows.findLast(({ from }) => from !== undefined && parseDay(from) <= day);
  return begun ?? (rows[0] as ProcessVersion);
}

/** `schema` is written as in the table. */
export const isKnownMessage = (code: string, schema: string): boolean =>
  VERSIONS.some(({ messages }) => messages[code] === schema);

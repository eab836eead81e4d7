// The homes of a demo, each with a page of its own: whoever looks at one may turn to another.

export const LIST_HOMES = 'demo_homes';

export interface DemoHomes {
  readonly homes: readonly {
    readonly name: string;
    readonly hasRoof: boolean;
    /** Of its page. */
    readonly token: string;
  }[];
}

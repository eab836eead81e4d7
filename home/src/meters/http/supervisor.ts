// How the add-on reaches Home Assistant's Supervisor. Its token can change with any start of the
// add-on, so it is never stored.

export interface Supervisor {
  readonly url: string;
  readonly token: string;
}

/** Returns undefined outside the add-on. */
export function findSupervisor(): Supervisor | undefined {
  const { SUPERVISOR_TOKEN: token, BUSBAR_SUPERVISOR_URL: url = 'http://supervisor' } = process.env;
  return token === undefined ? undefined : { url, token };
}

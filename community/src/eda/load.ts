// Loads the conversation when it is first needed, so that other communities spend no memory on it.
export const loadEda = async () => ({
  ...(await import('./ask.js')),
  ...(await import('./consentMail.js')),
  ...(await import('./differences.js')),
  ...(await import('./overview.js')),
  ...(await import('./plan.js')),
  ...(await import('./receive.js')),
  ...(await import('./requestTable.js')),
  ...(await import('./send.js')),
  ...(await import('./setUp.js')),
  ...(await import('./survey.js')),
});

// The shipped catalogues translate every English message, with the same arguments.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findArguments, listMessages, readCatalogue } from '../../tools/messages/catalogue.js';
import { LANGUAGES } from '../generated/languages.js';

const english = listMessages(readCatalogue('messages', 'en'));

for (const language of LANGUAGES.filter((one) => one !== 'en')) {
  const translated = listMessages(readCatalogue('messages', language));

  test(`the catalogue "${language}" has every English message`, () => {
    assert.deepEqual(
      [...english.keys()].filter((key) => !translated.has(key)),
      [],
    );
  });

  test(`the catalogue "${language}" uses the arguments of the English messages`, () => {
    const listArguments = (message = ''): string =>
      [...findArguments(message).keys()].sort().join();
    const different = [...translated]
      .filter(([key, message]) => listArguments(message) !== listArguments(english.get(key)))
      .map(([key]) => key);
    assert.deepEqual(different, []);
  });
}

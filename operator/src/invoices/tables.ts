// The register's tables of issued documents and their payments.
import type { RegisterExtension } from '../register/extension.js';

// Documents have no foreign key: the law has them kept after their member is erased.
const FIRST_SCHEMA = `
CREATE TABLE documents (
  id INTEGER PRIMARY KEY, number TEXT NOT NULL UNIQUE, run INTEGER NOT NULL,
  member INTEGER NOT NULL, day INTEGER NOT NULL, reference TEXT NOT NULL UNIQUE,
  data TEXT NOT NULL, sentMs INTEGER
) STRICT;
CREATE INDEX documents_by_member ON documents (member);
CREATE INDEX documents_by_run ON documents (run);
CREATE TRIGGER document_is_final BEFORE UPDATE OF number, data ON documents BEGIN
  SELECT RAISE(ABORT, 'an issued document never changes');
END;
CREATE TABLE payments (
  document TEXT NOT NULL REFERENCES documents (number) ON DELETE CASCADE, cents INTEGER NOT NULL,
  day INTEGER NOT NULL, source TEXT NOT NULL, PRIMARY KEY (document, source)
) STRICT;
`;

export const DOCUMENT_TABLES: RegisterExtension = { name: 'documents', migrations: [FIRST_SCHEMA] };

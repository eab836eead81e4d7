// The desk: a page where people trade, watch and check (docs/households/web-ui.md).
import { render } from 'preact';
import { App } from './app.js';
import { findOut } from './source/who.js';

void findOut();
render(<App />, document.body);

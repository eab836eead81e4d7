// The options of commands that work on the member register and need no running node.
import { type Command, Option } from 'commander';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';

export const withRegister = (command: Command): Command =>
  command
    .addOption(
      new Option('--dir <dir>', "directory of the centre's node, or of a dev or demo network")
        .env('BUSBAR_DIR')
        .makeOptionMandatory(),
    )
    .option('--json', 'one JSON document on stdout')
    .hook('preAction', (action) => {
      const { dir } = action.opts();
      action.setOptionValue('dir', findRegisterDir({ dir }) ?? dir);
    });

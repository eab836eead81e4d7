// The options of commands that work on the member register and need no running node.
import { type Command, Option } from 'commander';
import { findRegisterDir } from '../../../community/src/office/registerDir.js';
import { ProtocolError } from '../../../core/src/errors.js';

export const withRegister = (command: Command): Command =>
  command
    .addOption(
      new Option('--dir <dir>', "directory of the centre's node, or of a dev or demo network").env(
        'BUSBAR_DIR',
      ),
    )
    .option('--json', 'one JSON document on stdout')
    .hook('preAction', (action) => {
      const { dir } = action.opts();
      if (dir === undefined)
        throw new ProtocolError(
          'USAGE',
          "no community was named: give the centre's folder with --dir DIR",
        );
      action.setOptionValue('dir', findRegisterDir({ dir }) ?? dir);
    });

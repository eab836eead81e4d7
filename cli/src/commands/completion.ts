// `busbar completion`: the script with which a shell completes commands and options. The scripts
// pass the typed words on as arguments and never evaluate them; without a candidate, the shell
// completes file names.
import { Argument, type Command } from 'commander';
import { printJson } from '../../../platform/src/print.js';
import { COMPLETE } from '../help/complete.js';

const SCRIPTS = {
  bash: `_busbar() {
  local word rest
  COMPREPLY=()
  while IFS=$'\\t' read -r word rest; do COMPREPLY+=("$word"); done \\
    <<<"$(busbar ${COMPLETE} "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)"
  [ -n "\${COMPREPLY[0]}" ] || COMPREPLY=()
}
complete -o default -F _busbar busbar`,
  zsh: `#compdef busbar
_busbar() {
  local -a found
  found=(\${(f)"$(busbar ${COMPLETE} "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  found=("\${(@)found/$'\\t'/:}")
  if [[ -n $found ]]; then _describe busbar found; else _files; fi
}
if [[ $funcstack[1] == _busbar ]]; then _busbar "$@"; else compdef _busbar busbar; fi`,
  fish: `function __busbar_complete
  set -l last (commandline -ct)
  busbar ${COMPLETE} (commandline -opc)[2..] "$last" 2>/dev/null
  or __fish_complete_path "$last"
end
complete -c busbar -f -a '(__busbar_complete)'`,
};

const HELP = `
The Debian package installs these scripts. Otherwise, add the line for your shell to ~/.bashrc, to
~/.zshrc after compinit, or to ~/.config/fish/config.fish.

Examples:
  $ busbar completion bash    # eval "$(busbar completion bash)"
  $ busbar completion zsh     # eval "$(busbar completion zsh)"
  $ busbar completion fish    # busbar completion fish | source`;

export function register(program: Command): void {
  program
    .command('completion')
    .addArgument(new Argument('<shell>', 'your shell').choices(Object.keys(SCRIPTS)))
    .option('--json', 'one JSON document on stdout')
    .addHelpText('after', HELP)
    .action((shell: keyof typeof SCRIPTS, { json }: { readonly json?: boolean }) => {
      if (json === true) printJson({ script: SCRIPTS[shell] });
      else process.stdout.write(`${SCRIPTS[shell]}\n`);
    });
}

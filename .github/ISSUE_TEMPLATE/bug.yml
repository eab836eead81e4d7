name: Bug report
description: Something fails, or a bill or balance is wrong.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        This report is public. Remove names, addresses, bank details, meter numbers, tokens and codes, and never attach
        a backup or key. Report a vulnerability privately, as SECURITY.md describes.
  - type: textarea
    id: steps
    attributes:
      label: What did you do, what happened, and what did you expect?
      description: Include the whole error message with its code.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: The output of `busbar --version`, or the version on the add-on's page.
    validations:
      required: true
  - type: dropdown
    id: package
    attributes:
      label: Installation
      options: [Repository, Debian package, Home Assistant add-on, Container, npm package]
  - type: dropdown
    id: role
    attributes:
      label: What runs on this computer?
      options: [A sharing community, A prepaid community, A neighbour's node, A household, The demo or my own program]
  - type: textarea
    id: diagnosis
    attributes:
      label: Log
      description: The last lines of the log and, on a node, the output of `busbar doctor` and `busbar why`.
      render: text

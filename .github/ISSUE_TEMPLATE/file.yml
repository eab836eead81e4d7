name: A file is not read correctly
description: Meter data, a bank statement, prices or a member list is refused or misread.
labels: [bug]
body:
  - type: input
    id: sender
    attributes:
      label: Which portal, grid operator or bank made the file, and in which country?
    validations:
      required: true
  - type: textarea
    id: sample
    attributes:
      label: The file's titles and a few rows
      description: This report is public. Replace names, account numbers and meter numbers, but keep the layout.
      render: text
    validations:
      required: true
  - type: textarea
    id: result
    attributes:
      label: What did Busbar show, and what is the correct total of these rows?
      description: Add the output of `busbar --version`.
    validations:
      required: true

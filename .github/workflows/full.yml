name: Full suite

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    uses: ./.github/workflows/ci.yml
    with:
      command: .ci/full ${{ matrix.part }}

name: Feature request
description: Busbar cannot do something that you need.
labels: [enhancement]
body:
  - type: textarea
    id: need
    attributes:
      label: What do you want to achieve, and how do you do it today?
      description: Name your country and the kind and size of your community, and link any rule or format that applies.
    validations:
      required: true

# A blueprint for Home Assistant; see docs/households/home-assistant.md.
blueprint:
  name: Start an appliance when neighbours have power to spare
  description: >-
    Starts a loaded appliance once, when your Busbar home expects neighbours to have power to spare,
    or else at a time that you choose.
  domain: automation
  homeassistant:
    min_version: 2024.11.0
  input:
    spare:
      name: Neighbours have power to spare
      description: The sensor of this name of your Busbar home.
      selector:
        entity:
          filter:
            integration: mqtt
            domain: binary_sensor
    loaded:
      name: Appliance is loaded
      description: A toggle helper. Turn it on after loading; the automation turns it off.
      selector:
        entity:
          filter:
            domain: input_boolean
    start:
      name: Start the appliance
      description: For example, turn on its plug.
      selector:
        action:
    latest:
      name: Start at the latest
      description: An appliance that is still waiting starts at this time, with or without spare power.
      default: "16:00:00"
      selector:
        time:

triggers:
  - trigger: state
    entity_id:
      - !input spare
      - !input loaded
    to: "on"
  - trigger: time
    at: !input latest
    id: latest

conditions:
  - condition: state
    entity_id: !input loaded
    state: "on"
  - or:
      - condition: state
        entity_id: !input spare
        state: "on"
      - condition: trigger
        id: latest

actions:
  - action: input_boolean.turn_off
    target:
      entity_id: !input loaded
  - sequence: !input start

mode: single

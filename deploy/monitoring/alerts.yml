# What an operator wants to be woken for, with what to do. Prometheus reads it by `rule_files`;
# docs/operators/monitoring.md says how. `busbar why` on the node in question always has the details.
groups:
  - name: busbar
    rules:
      - alert: BusbarNodeDown
        expr: up{job="busbar"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: >-
            The process is down, its machine is off, or its token has no scope `read`. Look at the end
            of its log: the last error says why it stopped. The chain goes on without one of four
            validators, and stands still without two.
      - alert: BusbarNoBlock
        expr: busbar_trouble{kind="halted"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No block is made, as {{ $labels.node }} sees it"
          description: >-
            Run `busbar why` on this node: it names the validators that are missing. Bring those back
            first; more than two thirds of the validators have to be connected.
      - alert: BusbarNodeCutOff
        expr: busbar_trouble{kind="cut off"} == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} is connected to no other node"
          description: >-
            Look whether its line and its firewall let port 9000 through, and whether the others are up.
            `busbar why` tells where the genesis file or the key is the cause.
      - alert: BusbarNodeBehind
        expr: busbar_trouble{kind="behind"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is behind the others"
          description: >-
            After a long absence it catches up by itself: see whether busbar_height grows. If it does
            not, look for `bad block` in its log and compare its version with that of the others.
      - alert: BusbarClockOff
        expr: busbar_degraded{code="CLOCK_OFF"} == 1 or abs(busbar_clock_offset_seconds) > 0.5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.node }} differs from the others"
          description: >-
            Set it by NTP (`timedatectl set-ntp true`). A validator whose clock is off by more than a
            second takes good blocks for wrong and does not vote.
      - alert: BusbarDiskNearlyFull
        expr: busbar_disk_free_bytes < 0.1 * busbar_disk_size_bytes
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.node }} is nearly full"
          description: >-
            Make room, or move the data directory to a larger disk while the node is stopped. When the
            disk is full the node stops; nothing that was stored is lost.
      - alert: BusbarKeyInUse
        expr: busbar_degraded{code="KEY_IN_USE"} == 1
        labels: { severity: critical }
        annotations:
          summary: "Another process has the key of {{ $labels.node }}"
          description: >-
            Somebody started a copy of its folder. Find the other process and end it; never run both.
            If nobody made a copy, the key was stolen: stop the node and tell the other operators.
      - alert: BusbarStoreDamaged
        expr: busbar_degraded{code="STORE_DAMAGED"} == 1
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.node }} is damaged"
          description: >-
            `busbar why` on this node names the folder to delete; the node gets its blocks again from
            the others. Delete nothing else, and have a look at the disk: it may be failing.
      - alert: BusbarSignState
        expr: busbar_degraded{code="SIGN_STATE"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} does not vote: its sign-state is in doubt"
          description: >-
            While the chain goes on, it votes again by itself after a few blocks. If the chain stands
            still, `busbar why` on this node has the way out.
      - alert: BusbarSafetyAlarm
        expr: busbar_degraded{code="SAFETY_ALARM"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} signs nothing: blocks contradict each other"
          description: >-
            Delete nothing. `busbar why` on each node says what it saw; agree with the other operators
            before any of them does something.
      - alert: BusbarPeriodParked
        expr: busbar_parked_periods > 0
        labels: { severity: critical }
        annotations:
          summary: "Market {{ $labels.market }} has parked periods, as {{ $labels.node }} sees it"
          description: >-
            A step hit a bug. Blocks go on and no money is lost. `busbar parked` lists the periods;
            docs/operators/parked-periods.md says how to update and vote. Delete nothing.
      - alert: BusbarMarketPaused
        expr: busbar_market_paused == 1
        labels: { severity: critical }
        annotations:
          summary: "Market {{ $labels.market }} takes no new orders, as {{ $labels.node }} sees it"
          description: >-
            Three or more of its periods are parked. It takes orders again once the validators have
            voted on `busbar parked retry` or `busbar parked unwind`.
      - alert: BusbarOwnFault
        expr: busbar_degraded{code="OWN_FAULT"} == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "A bug keeps {{ $labels.node }} from making or accepting the next block"
          description: >-
            Its data is intact: delete nothing. `busbar why` names the step, and `busbar parked export`
            saves the case for a bug report. Install a version that fixes the bug.
      - alert: BusbarBugContained
        expr: increase(busbar_faults_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} hit a bug ({{ $labels.site }}) and keeps running"
          description: >-
            Its log has the stack trace, under the code OWN_FAULT or EXECUTION_FAULT. Report that line,
            and run `busbar why` to see whether anything waits. Delete nothing.
      - alert: BusbarMisbehaviour
        expr: increase(busbar_evidence_total[10m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} saw a validator sign twice"
          description: >-
            Its log names the validator (`a validator signed twice`). Ask its operator whether two
            processes run with one key.
      - alert: BusbarAdmissionEnds
        expr: busbar_admission_ends{days="7"} == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The admission of a validator ends within a week, as {{ $labels.node }} sees it"
          description: >-
            `busbar why` names it. A centre runs `busbar readmit` with its account. After the end it
            is drawn no more; its votes go on to count.
      - alert: BusbarVoteWanted
        expr: busbar_votes_wanted > 0
        for: 1d
        labels: { severity: info }
        annotations:
          summary: "A change of the chain waits for the vote of {{ $labels.node }}"
          description: >-
            `busbar changes` shows it, `busbar approve` votes. Without enough votes it lapses after
            30 days.

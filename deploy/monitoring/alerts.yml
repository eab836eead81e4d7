# Prometheus alert rules, each with what to do. Load this file with `rule_files`, as described in
# docs/operators/monitoring.md. `busbar why` on the affected node gives the details.
groups:
  - name: busbar
    rules:
      - alert: BusbarNodeDown
        expr: up{job="busbar"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not respond"
          description: >-
            The process or its machine is down, or the monitoring token lacks the scope `read`. The
            last error in the node's log says why it stopped. A chain of four validators continues
            if one is down and halts if two are.
      - alert: BusbarWrongTarget
        expr: up{job="busbar"} == 1 unless on (job, instance) busbar_height
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} responds, but is not a Busbar node"
          description: >-
            Nothing watches your node. On port 9100 the other program is usually node_exporter. Put
            the port of `rpc.port` in the node's node.toml into prometheus.yml.
      # One outage raises one alert: a rule for a symptom is silent while the node's diagnosis names
      # a cause that has a rule of its own.
      - alert: BusbarNoBlock
        expr: >-
          busbar_trouble{kind="halted"} == 1 unless on (job, instance)
          busbar_diagnosis{cause=~"CLOCK_UNCONFIRMED|CHAIN_AHEAD|SAFETY_ALARM|OWN_FAULT"}
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: >-
            {{ $labels.node }} reports that the chain has halted. Missing validators:
            {{- range printf "busbar_validator_missing{instance=%q} == 1" $labels.instance
            | query | sortByLabel "validator" }}
            {{ .Labels.validator }}{{ else }} none{{ end }}
          description: >-
            Trading has stopped, and nothing is lost. Start the missing validators; more than two
            thirds must be connected. `busbar why` on this node gives the remedy.
      - alert: BusbarOneFailureFromHalt
        expr: >-
          busbar_validator_missing == 1
          and on (job, instance) busbar_finding{cause="missing"}
          and on (job, instance) busbar_diagnosis{state="degraded"}
          and on (job, instance) busbar_failures_tolerated <= 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.validator }} is missing, and one more failure would halt the chain"
          description: >-
            Trading goes on. Ask its owner to start it, and restart no other validator meanwhile.
            `busbar why` on {{ $labels.node }} says why it does not vote.
      - alert: BusbarValidatorMissing
        expr: >-
          busbar_validator_missing == 1
          and on (job, instance) busbar_finding{cause="missing"}
          and on (job, instance) busbar_diagnosis{state="degraded"}
          and on (job, instance) busbar_failures_tolerated > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.validator }} is missing"
          description: >-
            Trading goes on, and survives another failure. Ask its owner to start it. `busbar why`
            on {{ $labels.node }} says why it does not vote.
      - alert: BusbarNodeFault
        expr: >-
          busbar_finding{cause=~"WRONG_CHAIN|CONFIG|CENTRE_MOVED|UNKNOWN_VERSION|HISTORY_.*|centre|clock"}
          and on (job, instance) busbar_diagnosis{state="degraded"}
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} reports a fault: {{ $labels.cause }}"
          description: >-
            Blocks still arrive. `busbar why` on this node gives the remedy.
      - alert: BusbarNodeCutOff
        expr: busbar_trouble{kind="cut off"} == 1
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} is not connected to any other node"
          description: >-
            Ask whether the centre, or another machine that accepts connections, is running. Then
            check this machine's network. `busbar why` reports a wrong genesis file or key.
      - alert: BusbarNodeBehind
        expr: >-
          busbar_trouble{kind="behind"} == 1 unless on (job, instance)
          busbar_diagnosis{cause=~"CLOCK_.*|CHAIN_AHEAD"}
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is behind the others"
          description: >-
            After a long outage a node catches up automatically: check that busbar_height is rising.
            If it is not, look for `invalid block` in its log and compare its version with the other
            nodes'.
      - alert: BusbarClockOff
        expr: busbar_degraded{code="CLOCK_OFF"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The clock of {{ $labels.node }} differs from the others"
          description: >-
            Synchronise the clock with NTP (`timedatectl set-ntp true`). A validator whose clock is
            off by more than a second rejects valid blocks and does not vote.
      - alert: BusbarDateInDoubt
        expr: busbar_degraded{code=~"CLOCK_UNCONFIRMED|CHAIN_AHEAD"} == 1
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The clock of {{ $labels.node }} and the chain disagree about the date"
          description: >-
            No period ends meanwhile. Run `busbar why` there: it shows both dates and the remedy.
      - alert: BusbarDiskNearlyFull
        expr: busbar_finding{cause="disk"}
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.node }} is nearly full"
          description: >-
            Free some space, or stop the node and move the data directory to a larger disk. When the
            disk is full the node stops; no stored data is lost.
      - alert: BusbarKeyInUse
        expr: busbar_degraded{code="KEY_IN_USE"} == 1
        labels: { severity: critical }
        annotations:
          summary: "Another process is using the key of {{ $labels.node }}"
          description: >-
            A copy of the node's folder is probably running. Find the other process and stop it;
            never run both. If nobody made a copy, the key was stolen: stop the node and tell the
            other operators.
      - alert: BusbarStoreDamaged
        expr: busbar_degraded{code="STORE_DAMAGED"} == 1
        labels: { severity: critical }
        annotations:
          summary: "The store of {{ $labels.node }} is damaged"
          description: >-
            Delete nothing, and check the disk: it may be failing. Restore the backup of a sole
            validator, or of a centre, which keeps older blocks than its peers. On any other node,
            rename the folder that `busbar why` names; the node then downloads its blocks again.
      - alert: BusbarBackupFailing
        expr: busbar_degraded{code="BACKUP_FAILING"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The backup of {{ $labels.node }} is not up to date"
          description: >-
            Trading goes on, but a lost disk would now lose data, and invoices and bank files wait.
            `busbar why` on this node names the cause, such as a missing or full backup disk.
      - alert: BusbarSignState
        expr: busbar_degraded{code="SIGN_STATE"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.node }} is not voting: its sign-state may be incomplete"
          description: >-
            The node cannot be sure what it has already signed. If the chain is running, the node
            votes again after a few blocks. If the chain has halted, run `busbar why` on this node.
      - alert: BusbarSafetyAlarm
        expr: busbar_degraded{code="SAFETY_ALARM"} == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} has stopped signing: blocks contradict each other"
          description: >-
            Delete nothing. `busbar why` on each node reports what that node saw. Agree with the
            other operators before anyone acts.
      - alert: BusbarPeriodParked
        expr: busbar_parked_periods > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} reports parked periods in market {{ $labels.market }}"
          description: >-
            A boundary step hit a bug. The chain continues and no money is lost. `busbar parked`
            lists the periods; docs/operators/parked-periods.md says how to update and vote. Delete
            nothing.
      - alert: BusbarMarketPaused
        expr: busbar_market_paused == 1
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.node }} reports that market {{ $labels.market }} takes no new orders"
          description: >-
            Three or more of its periods are parked. It takes orders again once the validators have
            voted on `busbar parked retry` or `busbar parked unwind`.
      - alert: BusbarTieFrozen
        expr: busbar_tie_status{status="frozen"} == 1
        labels: { severity: critical }
        annotations:
          summary: "The tie {{ $labels.tie }} is frozen: the other chain signed two histories"
          description: >-
            Trade inside the region goes on. Do not square the tie before the other operators have
            explained it. The validators can reopen it with a new checkpoint, or write off its
            locks; see docs/operators/ties.md.
      - alert: BusbarTiePaused
        expr: busbar_tie_status{status="paused"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The tie {{ $labels.tie }} is paused: the other chain has newer rules"
          description: >-
            Update the nodes and upgrade this chain's rules (docs/operators/upgrade.md). The tie
            then opens again by itself.
      - alert: BusbarTieNearLimit
        expr: >-
          abs(busbar_tie_balance) > 0.8 * busbar_tie_limit
          and ignoring(status) busbar_tie_status{status="open"} == 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The tie {{ $labels.tie }} has used over 80 % of its limit"
          description: >-
            At the limit, trade stops in one direction. If the balance is positive, square the tie
            in the console's Ties view; if it is negative, ask the other centre to.
      - alert: BusbarTieLocksOverdue
        expr: busbar_tie_overdue_locks > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Purchases over the tie {{ $labels.tie }} are undecided after their deadline"
          description: >-
            The relay is down, or the other chain has halted. Start the relay and read its log. The
            buyers' money stays locked until then, and nothing is lost.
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
            Its log has the stack trace, under the code OWN_FAULT or EXECUTION_FAULT. Report that
            log line, and run `busbar why` to see whether anything is blocked. Delete nothing.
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
          summary: "{{ $labels.node }} reports that a validator's admission expires within a week"
          description: >-
            `busbar why` names the validator; a centre renews the admission with `busbar readmit`.
            After expiry the validator is not drawn for committees, but its votes still count.
      - alert: BusbarVoteWanted
        expr: busbar_votes_wanted > 0
        for: 1d
        labels: { severity: info }
        annotations:
          summary: "A governance proposal awaits the vote of {{ $labels.node }}"
          description: >-
            Read it with `busbar changes` and vote with `busbar approve`. Without enough votes it
            expires after 30 days.

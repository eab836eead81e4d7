# Prometheus for the nodes of a community. A node answers on loopback: either Prometheus runs on its
# machine, or there is a tunnel or TLS before JSON-RPC (options rpc.host, rpc.exposed, rpc.hosts).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: busbar
    # The file that `busbar token` writes: see docs/operators/monitoring.md.
    authorization:
      credentials_file: token
    static_configs:
      # The port is rpc.port in node.toml. `busbar run` and `busbar setup` choose 9400 if it is
      # free; `busbar init` chooses 9100.
      - targets: ["127.0.0.1:9400"]

# Prometheus for the nodes of a community. A node answers on loopback: either Prometheus runs on its
# machine, or there is a tunnel or TLS before JSON-RPC (options rpc.host, rpc.exposed, rpc.hosts).
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: busbar
    # A file with a token that has the scope `read`, as in tokens.json of the node, and nothing else.
    authorization:
      credentials_file: token
    static_configs:
      # The port is rpc.port in node.toml: 9100 after `busbar init`, usually 9400 after `busbar setup`.
      # Where node_exporter has 9100, Prometheus would scrape it here without an error.
      - targets: ["127.0.0.1:9100"]

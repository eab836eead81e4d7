# Sourced by .ci/run and .ci/full, on a machine with Node.js 26, npm and git. It installs what the
# tests need, builds Busbar, and ends the output with 'N passed, N failed, N skipped', summed over
# all runs. A skipped test fails the run unless tools/testSkips.ts expects it, for example because
# this script has declared its tool missing.
set -euo pipefail
cd "$(dirname "$0")/.."
export CI=true NO_COLOR=1

passed=0 failed=0 skipped=0 log=$(mktemp) missing=$(mktemp)
print_totals() {
  # A failure outside the tests, for example of the build, counts as one.
  if [ "$?" != 0 ] && [ "$failed" = 0 ]; then failed=1; fi
  wait
  rm -f "$log" "$missing"
  echo "== all test runs together, $((SECONDS / 60)) min"
  echo "$passed passed, $failed failed, $skipped skipped"
}
trap print_totals EXIT

# Runs a test command, and adds the counts on its last line to the totals.
run_tests() {
  local status=0
  "$@" | tee "$log" || status=$?
  [[ $(tail -n 1 "$log") =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed,\ ([0-9]+)\ skipped$ ]] || return 1
  passed=$((passed + BASH_REMATCH[1])) failed=$((failed + BASH_REMATCH[2]))
  skipped=$((skipped + BASH_REMATCH[3]))
  return "$status"
}

# Records that a tool is not on this machine, so that the skips of its tests are expected.
declare_missing() {
  echo "$1" >>"$missing"
  echo "== $2"
}
is_present() { ! grep -qx "$1" "$missing"; }

install_packages() {
  [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null || return 1
  [ -n "${has_package_lists:-}" ] || apt-get -qq update || return 1
  has_package_lists=yes
  DEBIAN_FRONTEND=noninteractive apt-get -qq install -y --no-install-recommends "$@" >/dev/null
}

# Installs PACKAGE, then stops and disables the SERVICE that Debian starts with it. The tests run
# their own servers, on loopback.
install_server() {
  local package=$1 service=$2
  install_packages "$package" || return 1
  service "$service" stop >/dev/null 2>&1 || true
  update-rc.d "$service" disable >/dev/null 2>&1 || true
}

install_programs() {
  # The pages are tested in a browser, with letters for all their languages.
  [ -n "${CHROMIUM:-}" ] || command -v chromium-headless-shell >/dev/null ||
    install_packages chromium-headless-shell fonts-dejavu-core fonts-noto-cjk ||
    command -v chromium >/dev/null ||
    declare_missing chromium "chromium could not be installed: the tests of the page are skipped"
  # The manual's set-up with TLS is tested with a real proxy.
  command -v caddy >/dev/null || install_packages caddy ||
    declare_missing caddy "caddy could not be installed: the console is tested without a proxy"
  command -v nginx >/dev/null || install_packages nginx ||
    declare_missing nginx "nginx could not be installed: busbar run is tested without a proxy"
  # The example of a month in the shell uses these two.
  { command -v jq && command -v curl; } >/dev/null || install_packages jq curl
  # MQTT is tested with a real broker.
  command -v mosquitto >/dev/null || install_packages mosquitto ||
    declare_missing mosquitto "mosquitto could not be installed: its tests are skipped"
  # The inbox is tested with real IMAP and FTPS servers.
  command -v dovecot >/dev/null || install_server dovecot-imapd dovecot ||
    declare_missing dovecot "dovecot could not be installed: the tests of IMAP are skipped"
  command -v vsftpd >/dev/null || install_server vsftpd vsftpd ||
    declare_missing vsftpd "vsftpd could not be installed: the tests of FTPS are skipped"
  # The shipped alert rules are tested in a real Prometheus.
  command -v prometheus >/dev/null || install_packages prometheus ||
    declare_missing prometheus "prometheus could not be installed: its test is skipped"
  # The exported journal is added up by real accounting software.
  command -v hledger >/dev/null || install_packages hledger ||
    declare_missing hledger "hledger could not be installed: its test is skipped"
  # Backups go to a real exFAT file system, which needs FUSE and a loop device.
  { { command -v mount.exfat-fuse >/dev/null || install_packages exfat-fuse exfatprogs; } &&
    [ -w /dev/fuse ] && losetup --find >/dev/null; } ||
    declare_missing exfat "exFAT cannot be mounted: its tests are skipped"
}

# The long tests run the image in Podman, and the program on arm64 under qemu.
install_emulators() {
  { install_packages podman runc iptables iproute2 mmdebstrap qemu-user-static &&
    unshare --mount --net --pid --fork --mount-proc true; } ||
    declare_missing roots "no Podman and qemu, or no namespaces: their tests are skipped"
}

# Installs Python packages into .cache/NAME. Python compiles only the modules that a test loads.
install_python() {
  local name=$1
  shift
  { python3 -m venv ".cache/$name" && ".cache/$name/bin/pip" install -q --no-compile "$@"; } ||
    declare_missing "$name" "$* could not be fetched: the tests with $name are skipped"
}

has_cryptography=$(python3 -c 'import cryptography; print("yes")' 2>/dev/null || true)
install_references() {
  # One test signs in Python.
  [ -n "$has_cryptography" ] || install_python cryptography cryptography
  # The power flow is compared with OpenDSS.
  install_python opendss opendssdirect.py==0.9.4
  # E-invoices and bank files are checked against the official schemas and rules.
  install_python validators factur-x==7.10 saxonche==13.1.1 sepaxml==2.7.0 lxml==6.2.1
  # busbar/testing runs in the test runners that the manual lists.
  npm install --prefix .cache/runners --ignore-scripts --no-audit --no-fund --silent \
    vitest@5.1.2 jest@30.5.2 jest-environment-jsdom@30.5.2 jsdom@31.3.0 ||
    declare_missing runners "Vitest and Jest could not be fetched: their tests are skipped"
}

# The installations mostly wait for the network, so they run beside the build.
{
  install_programs
  [ -z "${needs_roots:-}" ] || install_emulators
} &
install_references &
npm ci --ignore-scripts --no-audit --no-fund
npm run -s build
if cargo clippy -V >/dev/null 2>&1; then
  (cd node/native && cargo fmt --check && cargo clippy -q --locked --release --target-dir ../../.cache/native -- -D warnings)
else
  echo "== no Rust with clippy: the native module is not linted"
fi
wait

if [ -n "${needs_roots:-}" ] && is_present roots; then npm run -s test:prepare; fi
cargo -V >/dev/null 2>&1 || declare_missing rust "no Rust: the tests of the native module are skipped"
command -v systemd-analyze >/dev/null || declare_missing systemd "no systemd: unit files are not verified"
unshare --mount --net ip link add hub type bridge 2>/dev/null ||
  declare_missing namespaces "no network namespaces: the test of the six-machine guide is skipped"
grep -qs ' lo$' /proc/net/if_inet6 || declare_missing ipv6 "no IPv6 on loopback: its tests are skipped"
python3 -c 'import pty, venv; pty.openpty()' 2>/dev/null ||
  declare_missing python "no Python with pseudo-terminals: the tests of serial meters are skipped"
if [ -z "$has_cryptography" ] && is_present cryptography; then export PATH="$PWD/.cache/cryptography/bin:$PATH"; fi
if is_present opendss; then export BUSBAR_PYTHON="$PWD/.cache/opendss/bin/python"; fi
if is_present validators; then export BUSBAR_INVOICE_PYTHON="$PWD/.cache/validators/bin/python"; fi
BUSBAR_MISSING_TOOLS=$(tr '\n' ' ' <"$missing")
export BUSBAR_MISSING_TOOLS

# Many processes load the same modules.
export NODE_COMPILE_CACHE="$PWD/.cache/compiled"

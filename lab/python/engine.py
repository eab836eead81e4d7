"""OpenDSS as an engine of Busbar; the other side is lab/src/powerFlow/opendss/engine.ts.

Each line on stdin is a JSON request: the first opens a script, each further one solves steps,
or is "faults" and runs a fault study.
Answers are frames: a letter, four bytes of length (little-endian), then JSON or doubles.
  J an answer, which ends a request    E a refusal, which ends the program    F the flow of a step
Names from the script are never put into commands: elements are reached by the API.
"""
import json
import os
import signal
import struct
import sys
import tempfile

# Whatever OpenDSS prints goes to stderr: the frames have stdout to themselves.
FRAMES = os.fdopen(os.dup(1), "wb")
os.dup2(2, 1)
QUOTES = ['""', "''", "()", "[]", "{}"]
# Below this part of its rated voltage a phase has no supply.
DEAD = 0.02
# The same for a bus, whose rated voltage a script need not state.
DEAD_VOLTS = 5
NOT_IN_FAULT_STUDY = {"load", "generator", "pvsystem", "storage", "capacitor"}


class Refusal(Exception):
    pass


def send(kind, data):
    FRAMES.write(kind + struct.pack("<I", len(data)) + data)


def answer(kind, value):
    send(kind, json.dumps(value).encode())
    FRAMES.flush()


try:
    from opendssdirect import DSSException, dss
    import numpy as np
except Exception as error:
    answer(b"E", {"code": "OPENDSS_MISSING", "message": str(error)})
    sys.exit(1)


def quoted(path):
    for opens, closes in QUOTES:
        if closes not in path and "\n" not in path and "\r" not in path:
            return opens + path + closes
    raise Refusal("FILE_FORMAT", "OpenDSS cannot take a path with these characters")


def each(kind):
    """Makes each enabled element of a kind the active one."""
    more = kind.First()
    while more:
        yield
        more = kind.Next()


def shape_of():
    """Of the active element."""
    name = dss.Properties.Value("daily") or dss.Properties.Value("yearly")
    if not name or name.lower() == "none":
        return None
    dss.LoadShape.Name(name)
    if dss.LoadShape.Npts() == 0:
        raise Refusal("FILE_FORMAT", f"Loadshape.{name}: OpenDSS needs npts before the values")
    p, q = np.array(dss.LoadShape.PMult()), np.array(dss.LoadShape.QMult())
    has_q = dss.Properties.Value("qmult").strip("[] ") != ""
    minutes = dss.LoadShape.HrInterval() * 60
    if minutes == 0:
        hours, wanted = dss.LoadShape.TimeArray(), np.arange(1, 1441) / 60
        p, q = np.interp(wanted, hours, p), np.interp(wanted, hours, q) if has_q else q
        minutes = 1
    shape = {"intervalMinutes": minutes, "p": p.tolist(), "isActual": dss.LoadShape.UseActual()}
    return {**shape, "q": q.tolist()} if has_q else shape


def bus_of():
    return dss.CktElement.BusNames()[0].split(".")[0].lower()


def misread(why):
    return Refusal("FILE_FORMAT", f"{dss.CktElement.Name()}: {why}")


def check_neutral():
    """Of the active generator, which would else be solved without a word, and wrongly."""
    phases = dss.CktElement.NumPhases()
    if phases < 3 and dss.CktElement.NumConductors() == phases:
        raise misread("OpenDSS loses the neutral in like= of fewer than 3 phases: write it out")


class Circuit:
    """The script, run from its beginning, with a load for the devices beside each of its own."""

    def __init__(self, opening, folder):
        path = opening["path"]
        if "text" in opening:
            path = os.path.join(folder, "feeder.dss")
            with open(path, "w", encoding="utf-8") as file:
                file.write(opening["text"])
        dss.Text.Command("Clear")
        dss.Text.Command("Set DefaultBaseFrequency=60")
        # Reports that the script asks for go there.
        dss.Basic.DataPath(folder)
        dss.Text.Command("Redirect " + quoted(path))
        if dss.Basic.NumCircuits() == 0:
            raise Refusal("FILE_FORMAT", "no New Circuit in it: name the master file of the feeder")
        dss.Text.Command("Set Mode=Snapshot")
        dss.Solution.Convergence(opening["tolerance"])
        dss.Solution.MaxIterations(opening["maxIterations"])
        self.factor = dss.Solution.LoadMult()
        dss.Solution.LoadMult(1)
        self.loads = [dss.Loads.Idx() for _ in each(dss.Loads)]
        self.plants = [("generator", dss.Generators.Idx()) for _ in each(dss.Generators)]
        self.plants += [("pvsystem", dss.PVsystems.Idx()) for _ in each(dss.PVsystems)]
        self.customers = [self.customer(index) for index in self.loads]
        self.generators = [self.generator(*plant) for plant in self.plants]
        self.devices = [self.add_devices(index, opening) for index in self.loads]
        self.draw([[0] * len(self.loads)] * 3)
        dss.Solution.Solve()
        self.find_places()

    def customer(self, index):
        dss.Loads.Idx(index)
        is_across = dss.Loads.IsDelta() or dss.Loads.Phases() == 1
        status = dss.Loads.Status()
        factor = self.factor if status == 0 else 1
        if not np.isfinite([dss.Loads.kW(), dss.Loads.kvar()]).all():
            raise misread("its power is no number in OpenDSS: give kW with kvar or PF")
        return {
            "name": dss.Loads.Name().lower(),
            "bus": bus_of(),
            "ratedVolts": dss.Loads.kV() * 1000 / (1 if is_across else 3**0.5),
            "kw": dss.Loads.kW() * factor,
            "kvar": dss.Loads.kvar() * factor,
            "shape": None if status == 1 else shape_of(),
        }

    def generator(self, kind, index):
        """Of a PVSystem `kw` is its irradiance: the inverter is left to OpenDSS."""
        if kind == "pvsystem":
            dss.PVsystems.Idx(index)
            check_neutral()
            return {"kw": dss.PVsystems.Irradiance(), "kvar": 0, "shape": shape_of()}
        dss.Generators.Idx(index)
        check_neutral()
        is_fixed = dss.Properties.Value("status").lower() == "fixed"
        power = {"kw": dss.Generators.kW(), "kvar": dss.Generators.kvar()}
        return {**power, "shape": None if is_fixed else shape_of()}

    def add_devices(self, index, opening):
        low, high = opening["band"]
        dss.Loads.Idx(index)
        if opening["isWide"]:
            dss.Loads.Vminpu(low)
            dss.Loads.Vmaxpu(high)
        buses, conn = dss.CktElement.BusNames(), "delta" if dss.Loads.IsDelta() else "wye"
        dss.Text.Command(
            f"New Load.busbar_devices_{index} Phases={dss.Loads.Phases()} Conn={conn}"
            f" kV={dss.Loads.kV()!r} kW=0 PF=1 Model=1 Vminpu={low!r} Vmaxpu={high!r}"
        )
        dss.CktElement.BusNames(buses)
        return dss.Loads.Count()

    def find_places(self):
        """Where each number of a flow is in the arrays of OpenDSS; -1 is a zero at their end."""
        nodes = {name.lower(): i for i, name in enumerate(dss.Circuit.AllNodeNames())}
        self.buses = [name.lower() for name in dss.Circuit.AllBusNames()]
        self.phasors = np.array([nodes.get(f"{b}.{n}", -1) for b in self.buses for n in (1, 2, 3)])
        across = []
        for index in self.loads:
            dss.Loads.Idx(index)
            at = [nodes.get(f"{bus_of()}.{n}", -1) for n in dss.CktElement.NodeOrder()]
            count, is_delta = dss.Loads.Phases(), dss.Loads.IsDelta()
            pairs = [(at[i], at[(i + 1) % len(at) if is_delta else -1]) for i in range(count)]
            across.append((pairs * 3)[:3])
        self.across = np.array(across, dtype=int).reshape(-1, 3, 2)
        self.dead = DEAD * np.array([one["ratedVolts"] for one in self.customers]).reshape(-1, 1)
        self.branches, conductors, self.starts, first = [], [], [0], 0
        self.kept = []
        pd = dss.PDElements
        sizes = zip(pd.AllNames(), pd.AllNumPhases(), pd.AllNumConductors(), pd.AllNumTerminals())
        for i, (name, phases, count, terminals) in enumerate(sizes):
            dss.Circuit.SetActiveElement(name)
            ends = {bus.split(".")[0].lower() for bus in dss.CktElement.BusNames()}
            if dss.CktElement.Enabled() and len(ends) > 1:
                self.kept.append(i)
                rated = dss.CktElement.NormalAmps()
                self.branches.append({"name": name.lower(), "ratedAmps": rated})
                conductors += [first + k if k < phases else -1 for k in range(3)]
            first += count * terminals
            self.starts.append(first)
        self.conductors = np.array(conductors, dtype=int)

    def draw(self, powers):
        loads = dss.Loads
        for index, devices, kw, kvar, device_kw in zip(self.loads, self.devices, *powers):
            loads.Idx(index)
            loads.kW(kw)
            loads.kvar(kvar)
            loads.Idx(devices)
            loads.kW(device_kw)

    def generate(self, outputs):
        for (kind, index), (kw, kvar) in zip(self.plants, outputs):
            if kind == "pvsystem":
                dss.PVsystems.Idx(index)
                dss.Properties.Value("irradiance", repr(float(kw)))
            else:
                dss.Generators.Idx(index)
                dss.Generators.kW(kw)
                dss.Generators.kvar(kvar)

    def customer_volts(self, volts):
        across = abs(volts[self.across[:, :, 0]] - volts[self.across[:, :, 1]])
        return np.where(across < self.dead, 0, across)

    def description(self):
        lowest = self.customer_volts(pairs_of(dss.Circuit.AllBusVolts())).min(axis=1)
        customers = [{**one, "isSupplied": bool(v > 0)} for one, v in zip(self.customers, lowest)]
        return {
            "customers": customers,
            "generators": self.generators,
            "buses": self.buses,
            "branches": self.branches,
        }

    def flow(self):
        volts = pairs_of(dss.Circuit.AllBusVolts())
        customers = self.customer_volts(volts)
        powers = pairs_of(dss.PDElements.AllPowers())
        amps = abs(pairs_of(dss.PDElements.AllCurrents())[self.conductors])
        losses = np.add.reduceat(powers.real, self.starts)[self.kept]
        first = powers[self.conductors]
        parts = [
            [-value for value in dss.Circuit.TotalPower()] + [losses.sum()],
            volts[self.phasors].view(float),
            *(customers.min(axis=1), customers.max(axis=1)),
            *(amps, first.real, first.imag, losses),
        ]
        return np.concatenate(parts).astype(float)

    def solve(self, steps):
        """The first step without a solution, or None."""
        for i, step in enumerate(steps):
            self.draw(step[:3])
            self.generate(step[3])
            try:
                dss.Solution.Solve()
            except DSSException:
                return i
            flow = self.flow()
            if not dss.Solution.Converged() or not np.isfinite(flow).all():
                return i
            send(b"F", flow.tobytes())
        return None

    def study_faults(self):
        """The fault levels of the supplied buses, fed by the source alone; none if it fails."""
        for name in dss.Circuit.AllElementNames():
            if name.split(".")[0].lower() in NOT_IN_FAULT_STUDY:
                dss.Circuit.SetActiveElement(name)
                dss.CktElement.Enabled(False)
        try:
            dss.Text.Command("Set ControlMode=Off")
            dss.Solution.Solve()
            dss.Text.Command("Solve Mode=FaultStudy")
        except DSSException:
            return []
        levels = [read_fault_level(i) for i in range(dss.Circuit.NumBuses())]
        return [level for level in levels if level is not None]


def read_fault_level(index):
    """Of one bus, after a fault study. None if the bus has no supply."""
    dss.Circuit.SetActiveBusi(index)
    nodes = dss.Bus.Nodes()
    volts, amps = abs(pairs_of(dss.Bus.Voc())), abs(pairs_of(dss.Bus.Isc()))
    ohms = abs(pairs_of(dss.Bus.ZscMatrix()))[:: len(nodes) + 1]
    live = [i for i, node in enumerate(nodes) if node <= 3 and volts[i] > DEAD_VOLTS]
    if not live or not np.isfinite([amps[live], ohms[live]]).all():
        return None
    return {
        "bus": dss.Bus.Name().lower(),
        "volts": volts[live].max(),
        "threePhaseAmps": amps[live].max() if len(live) == 3 else None,
        "singlePhaseAmps": (volts[live] / ohms[live]).min(),
    }


def pairs_of(numbers):
    """Complex, with a zero at the end."""
    values = np.asarray(numbers, dtype=float)
    return np.append(values[: len(values) // 2 * 2].view(complex), 0)


def serve(folder):
    for allow in (dss.Basic.AllowEditor, dss.Basic.AllowForms, dss.Basic.AllowDOScmd):
        allow(False)
    dss.Basic.AllowChangeDir(False)
    opening = json.loads(sys.stdin.buffer.readline())
    circuit = Circuit(opening, folder)
    answer(b"J", circuit.description())
    for line in sys.stdin.buffer:
        # Regulators and storage remember: each run begins with the script.
        circuit = circuit or Circuit(opening, folder)
        request = json.loads(line)
        is_study = request == "faults"
        answer(b"J", circuit.study_faults() if is_study else {"diverged": circuit.solve(request)})
        circuit = None


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    with tempfile.TemporaryDirectory(prefix="busbar-opendss-") as folder:
        try:
            serve(folder)
        except Refusal as refusal:
            answer(b"E", {"code": refusal.args[0], "message": refusal.args[1]})
        except DSSException as error:
            answer(b"E", {"code": "FILE_FORMAT", "message": f"OpenDSS says: {error}"})
        except (BrokenPipeError, KeyboardInterrupt):
            pass


main()

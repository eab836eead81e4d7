// The names that OpenDSS knows, in its order: the order decides what a value without a name sets,
// and what a short name stands for. A name that ends in ? changes nothing in a power flow; any
// other has to be taken by the reader of its element, or is refused.
import { listOf } from './words.js';

export interface Names {
  readonly all: readonly string[];
  readonly idle: ReadonlySet<string>;
}

function namesOf(text: string): Names {
  const words = listOf(text);
  const plain = (word: string): string => word.replace(/(?<=.)\?$/, '');
  const idle = words.filter((word) => plain(word) !== word);
  return { all: words.map(plain), idle: new Set(idle.map(plain)) };
}

const RELIABILITY = 'emergamps? faultrate? pctperm? repair?';
const LAST = 'basefreq enabled like';

export const PROPERTIES: ReadonlyMap<string, Names> = new Map(
  Object.entries({
    vsource: `bus1 basekv pu angle frequency phases mvasc3 mvasc1 x1r1 x0r0 isc3 isc1 r1 x1 r0 x0
      scantype? sequence bus2 z1 z0 z2 puz1 puz0 puz2 basemva? yearly daily duty? model puzideal?
      spectrum? ${LAST}`,
    linecode: `nphases r1 x1 r0 x0 c1 c0 units rmatrix xmatrix cmatrix basefreq normamps
      ${RELIABILITY} kron rg? xg? rho? neutral? b1 b0 seasons? ratings? linetype? like`,
    line: `bus1 bus2 linecode length phases r1 x1 r0 x0 c1 c0 rmatrix xmatrix cmatrix switch rg? xg?
      rho? geometry units spacing wires earthmodel? cncables tscables b1 b0 seasons? ratings?
      linetype? normamps ${RELIABILITY} ${LAST}`,
    transformer: `phases windings wdg bus conn kv kva tap %r rneut xneut buses conns kvs kvas taps
      xhl xht? xlt? xscarray thermal? n? m? flrise? hsrise? %loadloss %noloadloss normhkva
      emerghkva? sub? maxtap? mintap? numtaps? subname? %imag ppm_antifloat %rs bank? xfmrcode
      xrconst? x12 x13? x23? leadlag wdgcurrents? core? rdcohms? seasons? ratings? normamps?
      ${RELIABILITY} ${LAST}`,
    load: `phases bus1 kv kw pf model yearly daily duty? growth conn kvar rneut xneut status class?
      vminpu vmaxpu vminnorm? vminemerg? xfkva allocationfactor kva %mean? %stddev? cvrwatts?
      cvrvars? kwh kwhdays cfactor cvrcurve? numcust? zipv? %seriesrl? relweight? vlowpu puxharm?
      xrharm? spectrum? ${LAST}`,
    loadshape: `npts interval mult hour mean? stddev? csvfile sngfile dblfile action qmult useactual
      pmax qmax sinterval minterval pbase qbase pmult pqcsvfile memorymapping? interpolation? like`,
    generator: `phases bus1 kv kw pf kvar model vminpu vmaxpu yearly daily duty? dispmode dispvalue
      conn status class? vpu? maxkvar? minkvar? pvfactor? forceon? kva? mva? xd? xdp? xdpp? h? d?
      usermodel userdata shaftmodel shaftdata dutystart? debugtrace? balanced xrdp? usefuel fuelkwh
      %fuel %reserve refuel dynamiceq dynout spectrum? ${LAST}`,
    pvsystem: `phases bus1 kv irradiance pmpp %pmpp temperature? pf conn kvar kva %cutin %cutout
      effcurve p-tcurve %r? %x? model vminpu vmaxpu balanced limitcurrent yearly daily duty?
      tyearly? tdaily? tduty? class? usermodel userdata debugtrace? varfollowinverter? dutystart?
      wattpriority? pfpriority? %pminnovars? %pminkvarmax? kvarmax? kvarmaxabs? kvdc? kp? pitol?
      safevoltage? safemode? dynamiceq dynout controlmode amplimit amplimitgain spectrum? ${LAST}`,
    capacitor: `bus1 bus2 phases kvar kv conn cmatrix cuf r xl harm numsteps states normamps?
      ${RELIABILITY} ${LAST}`,
  }).map(([kind, text]) => [kind, namesOf(text)]),
);

/** Instruments, and data that does nothing until a property names it, which is refused there. */
export const IDLE_KINDS: ReadonlySet<string> = new Set(
  listOf(`monitor energymeter sensor tshape priceshape xycurve growthshape tcc_curve spectrum
    wiredata cndata tsdata linespacing linegeometry xfmrcode`),
);

export const COMMANDS = namesOf(`new edit more m ~ select save? show? solve enable disable plot?
  reset? compile set dump? open close redirect help? quit? ?? next? panel? sample? clear about?
  calcvoltagebases? setkvbase? buildy? get? init? export? fileedit? voltages? currents? powers?
  seqvoltages? seqcurrents? seqpowers? losses? phaselosses? cktlosses? allocateloads formedit?
  totals? capacity classes? userclasses? zsc? zsc10? zscrefresh? ysc? puvoltages? varvalues?
  varnames? buscoords? makebuslist? makeposseq reduce interpolate? alignfile? top? rotate? vdiff?
  summary? distribute di_plot? comparecases? yearlycurves? cd visualize? closedi? addbusmarker?
  uuids? setbusxy? latlongcoords? batchedit clearbusmarkers? relcalc? var giscoords? clearall`);

export const OPTIONS = namesOf(`type element hour? sec? year frequency stepsize? mode? random?
  number? time? class object circuit editor? tolerance? maxiterations? h? loadmodel loadmult
  normvminpu? normvmaxpu? emergvminpu? emergvmaxpu? %mean? %stddev? ldcurve? %growth? genkw? genpf?
  capkvar? addtype? allowduplicates zonelock? ueweight? lossweight? ueregs? lossregs? voltagebases?
  algorithm? trapezoidal? autobuslist? controlmode? tracecontrol? genmult defaultdaily?
  defaultyearly? allocationfactors cktmodel pricesignal? pricecurve? terminal? basefrequency
  harmonics? maxcontroliter? bus? datapath keeplist? reduceoption? demandinterval? %normal
  diverbose? casename? markercode? nodewidth? log? recorder? overloadreport? voltexceptionreport?
  cfactors showexport? numallociterations? defaultbasefrequency markswitches? switchmarkercode?
  daisysize? marktransformers? transmarkercode? transmarkersize? loadshapeclass? earthmodel?
  querylog? markcapacitors? markregulators? markpvsystems? markstorage? capmarkercode?
  regmarkercode? pvmarkercode? storemarkercode? capmarkersize? regmarkersize? pvmarkersize?
  storemarkersize? markfuses? markreclosers? markrelays? registryupdate? sampleenergymeters?
  miniterations? eventlogdefault? showreports?`);

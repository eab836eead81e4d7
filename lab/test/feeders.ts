// Small feeders that between them use all that the sweep models, each in the ways that scripts
// write it. agree.gate.test.ts gives them to both engines.

const LATERALS = `
Set DefaultBaseFrequency=50
New object=Circuit.Town basekv=20 pu=1.02 angle=10 mvasc3=200 mvasc1=150 x1r1=5 x0r0=2.5
New Linecode.Seq r1=.3 x1=.35 r0=.9 x0=1.2 c1=280 c0=160 units=km normamps=200
New Linecode.Two nphases=2 units=kft rmatrix=[.25|.04 .26] xmatrix=(.25 .1 | .1 .27)
~ cmatrix="50 | -12 48"
New Linecode.One nphases=1 r1=1.1 x1=.4 r0=3 x0=1 units=mi
New Linecode.Bare nphases=1 rmatrix=(1.1) xmatrix=(.4)
New Linecode.Three rmatrix=(.3|.1 .31|.09 .11 .29) xmatrix=(.6|.3 .62|.25 .28 .61) units=km
New Linecode.Like like=Seq r1=.5 b1=90 b0=40
New Linecode.Likes like=Like units=mi
New Line.Head SourceBus A Seq 2500 units=m
Edit Linecode.Seq r1=.35
New Line.Back bus1=B bus2=A units=ft len=4000 linecode=Three
New Line.Two bus1=B.3.1 bus2=C.3.1 linecode=Two length=1.2 units=km
New Line.Crossed bus1=D.2 bus2=C.1 linecode=One length=.7
New Line.Bare bus1=D.2 bus2=D2.2 linecode=Bare length=9 units=km
New Line.Thin phases=1 bus1=D2.2 bus2=D3.2 rmatrix=(1) xmatrix=(.3) length=7 units=km
New Line.Own bus1=A bus2=E r1=(1 2 /) x1=.3 r0=1 x0=.9 length=3 units=km
New Line.Matrix phases=2 bus1=E.1.2 bus2=F.1.2 rmatrix=(1|.2 1) xmatrix=(.5|.1 .5) length=2 units=km
New Line.Narrow bus1=E.3 bus2=F.3 linecode=Seq phases=1 length=2
New Line.Switch bus1=F bus2=G switch=yes
New Line.Copy like=Head bus1=G bus2=H linecode=Like units=m
Line.Copy.length=.9
New Line.Same like=Head bus1=G bus2=G2 length=1.5 units=ft
New Line.Miles bus1=G2 bus2=G3 linecode=Likes length=2 units=km
New Line.Units bus1=H bus2=H2 r1=.2 x1=.1 r0=.5 x0=.3 c1=200 c0=100 units=km
~ units=m length=700
New Line.Tie bus1=H bus2=B linecode=Seq length=4
Open Line.Tie 2
New Line.Spare bus1=H bus2=A enabled=no
New Line.Gate bus1=A bus2=Island linecode=Seq
New Line.Beyond bus1=Island bus2=Far linecode=Seq
Open Line.Gate term=1
Open Line.Head 1
Close Line.Head 1
New Line.Off bus1=A bus2=Alone
Disable Line.Off
New Capacitor.Wye bus1=B kv=20 kvar=300
New Capacitor.Delta bus1=E kv=20 kvar=150 conn=delta
New Capacitor.One bus1=C.3 phases=1 kv=11.5 kvar=40
New Capacitor.Out bus1=G kv=20 kvar=900 states=[0]
New Loadshape.Day npts=2 mult=(1 2)
~ npts=4 interval=6 mult=(.4 1 .7 1.3)
New Loadshape.Both npts=3 sinterval=28800 mult=[2, 4, 1] qmult=[1, -1, 3] action=normalize
New Loadshape.Real npts=2 minterval=720 mult=(120 260 999) useactual=yes
New Loadshape.RealQ npts=2 interval=12 mult=(120 260) qmult=(70 30) useactual=yes
New Load.Three bus1=B kv=20 kw=900 pf=.92 daily=Day
New Load.Two 2 C.3.1 20 300 -.9 yearly=Both
New Load.One bus1=D2.2.0 phases=1 kv=11.5 kw=150 kvar=40 daily=Day status=fixed
New Load.Kva bus1=G kv=20 kva=400 pf=.85 vmaxpu=1.0
New Load.Sagging bus1=H2 kv=23 kw=200 vlowpu=.6
New Load.Low bus1=H kv=45 kw=200 kvar=90
New Load.Real bus1=F.1 phases=1 kv=11.5 pf=.9 daily=Real
New Load.NoFactor bus1=F.2 phases=1 kv=11.5 daily=Real
New Load.RealQ bus1=F.3 phases=1 kv=11.5 daily=RealQ
New Load.Copy like=Three bus1=E kw=100 kvar=10
Edit Load.Copy kw=200
New Load.Cut bus1=Far.1 phases=1 kv=11.5 kw=50
New Load.Alone bus1=Alone kv=20 kw=50
New Load.Gone bus1=A kv=20 kw=5000 enabled=false
New Load.Back bus1=A enabled=no like=Three
BatchEdit Load.^t vminpu=0.99
~ kw=70
New Generator.Mill bus1=H kv=20 kw=350 pf=-.95 daily=Day
New Generator.High bus1=C.1 phases=1 kv=10 kw=60 kvar=20
New Generator.Low bus1=C.3 phases=1 kv=14 kw=60 pf=1
New Generator.Cut bus1=Far kv=20 kw=60
New PVSystem.Roof bus1=G kv=20 pmpp=300 kva=320 irradiance=.9 daily=Day %cutin=40 %cutout=40
New PVSystem.High bus1=F.2 phases=1 kv=10 pmpp=80 kva=100 %pmpp=90
New PVSystem.Capped bus1=G3 kv=20 pmpp=80 kva=100 %pmpp=50
New PVSystem.Copy like=Capped bus1=G3
New EnergyMeter.M Line.Head 1
New Monitor.M Line.Head 1 mode=1
Set LoadMult=1.1 VoltageBases=[20]
CalcV
Solve
`;

const TRANSFORMERS = `
New Circuit.Steps basekv=12.47 bus1=Grid r1=.2 x1=.9 r0=.5 x0=1.6
New Transformer.WyeWye buses=(Grid Mid) kvs=(12.47 4.16) kvas=(2000 1500) %rs=(.5 .7) xhl=5
~ taps=(1.025 .99) %noloadloss=.3 %imag=1.2
New Line.Mid bus1=Mid bus2=End length=2 units=kft
New Transformer.Lag xhl=4 %loadloss=1.2 normhkva=260 wdg=1 bus=End conn=delta kv=4.16 kva=500
~ wdg=2 bus=Low.1.2.3.0 conn=wye kv=.48 kva=300 tap=1.05
New Transformer.Lead like=Lag buses=[End Low2] leadlag=euro normhkva=260
New Transformer.Turned buses=[Low3 End] conns=[wye delta] kvs=[.48 4.16] kvas=[300 300] x12=3
~ %noloadloss=.4 %imag=1 ppm=0
New Transformer.Copy like=Turned bus=Low4 wdg=2 bus=End
New Transformer.Up buses=[Low High] conns=[d y] kvs=[.48 2.4] kvas=[100 100] xhl=3
New Transformer.Pole phases=1 buses=[End.2 House.1] kvs=[2.4 .24] kvas=[50 50] xhl=2 %imag=.5
New Load.Mid bus1=End.3 phases=1 kv=2.4 kw=250
New Load.Lag bus1=Low.1 phases=1 kv=.277 kw=60
New Load.Lead bus1=Low2.2 phases=1 kv=.277 kw=45
New Load.Turned bus1=Low3.3 phases=1 kv=.277 kw=50
New Load.Up bus1=High.1 phases=1 kv=1.386 kw=20
New Load.House bus1=House.1 phases=1 kv=.24 kw=20
Set VoltageBases=[12.47 4.16 2.4 .48 .416]
CalcVoltageBases
`;

/** No voltage bases and no Solve: a script need have neither. */
const LOW_VOLTAGE = `
/* A street
   without its transformer */
New Circuit.Street basekv=.4 z1=[.004 .016]
New Line.A bus1=SourceBus bus2=A r1=.2 x1=.08 r0=.8 x0=.3 c1=0 c0=0 length=.3 // 300 m
New Load.A bus1=A.2 phases=1 kv=.23 kw=12 pf=.95 ! a heat pump
New Load.B bus1=A kv=(0.23 3 sqrt *) kw=9
`;

export const FEEDERS = { LATERALS, TRANSFORMERS, LOW_VOLTAGE } as const;

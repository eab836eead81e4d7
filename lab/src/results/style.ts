// The style sheet of the HTML reports. Its colours and type are those of the web UI
// (web/src/kit/style.css); lab/test/figure.test.ts fails if they drift apart.

export const STYLE = `
:root{color-scheme:light;--ground:#faf9f6;--ink:#1b1f24;--quiet:#5c6570;--line:#e2dfd6;
--roof:#e7a11a;--battery:#8059d4;--neighbours:#1f9d6b;--grid:#7a8798;--neighbours-ink:#12714b;
--alarm:#c62f24;--alarm-ground:#fdeeec;
font:16px/1.5 system-ui,-apple-system,'Segoe UI',Roboto,'Noto Sans','PingFang SC',
'Microsoft YaHei','Noto Sans CJK SC',sans-serif;font-variant-numeric:tabular-nums}
@media (prefers-color-scheme:dark){
:root{color-scheme:dark;--ground:#111518;--ink:#edeff1;--quiet:#a0a9b3;--line:#2b3138;
--roof:#f0b43c;--battery:#a283ec;--neighbours:#35bd87;--grid:#8e9bac;--neighbours-ink:#58d3a1;
--alarm:#ff8a7f;--alarm-ground:#3a1b18}}
*{box-sizing:border-box}
body{max-width:1200px;margin:0 auto;padding:16px 16px 64px;background:var(--ground);
color:var(--ink);overflow-wrap:break-word}
h1,h2{font-size:20px;font-weight:650}h1{margin:0}
h2{margin:48px 0 16px;padding-top:24px;border-top:1px solid var(--line)}
h3,figcaption{margin:0;font-size:16px;font-weight:600}
a{color:inherit;text-underline-offset:3px}img{max-width:100%}
small,.small{font-size:13px;margin:0}small,.quiet{color:var(--quiet)}small{display:block}
.alarm{color:var(--alarm)}.passed{color:var(--neighbours-ink)}
.text{max-width:80ch;margin:16px 0 0}
.lead{margin:24px 0;font-size:20px;font-weight:600;line-height:1.35}
.lead strong{display:block;font-size:48px;line-height:1.05;font-weight:650;letter-spacing:-.03em}
.note{margin:24px 0;padding:16px;border-radius:12px;background:var(--alarm-ground)}
.note b{color:var(--alarm)}.note p{margin:8px 0 0}
.totals{display:grid;grid-template-columns:1fr 1fr;gap:16px 24px;align-content:start;margin:0}
.totals dt{font-size:13px;color:var(--quiet)}.totals small{font-weight:400}
.totals dd{margin:0;font-size:20px;font-weight:650;line-height:1.3}
.beside,.columns{display:grid;grid-template-columns:minmax(0,1fr);gap:24px 64px}
.facts{display:grid;grid-template-columns:auto minmax(0,1fr);gap:8px 24px;margin:16px 0}
.facts dt{color:var(--quiet)}.facts dd{margin:0}
.checks{margin:0;padding:0;list-style:none}.checks li{display:flex;padding:4px 0}
.checks b{flex:0 0 80px;font-weight:600}.checks span{min-width:0}
summary{min-height:32px;padding-top:8px;font-size:13px;color:var(--quiet);cursor:pointer}
.wide{overflow-x:auto}table{border-collapse:collapse;margin:8px 0 16px;font-size:13px}
td,th{padding:8px 24px 8px 0;border-bottom:1px solid var(--line);text-align:left}
th{font-weight:400;color:var(--quiet);vertical-align:bottom}td{white-space:nowrap}
.n{text-align:right}
figure{margin:24px 0;container-type:inline-size}:is(.beside,.columns)>figure{margin:0}
.columns{margin:24px 0 8px}
.legend{display:flex;flex-wrap:wrap;gap:0 16px;margin:4px 0 8px;font-size:13px}
.legend b{font-weight:600;white-space:nowrap}
.legend i{display:inline-block;width:12px;margin-right:8px;vertical-align:middle}
i.bars,i.points{height:12px;border-radius:3px;background:currentColor}i.points{border-radius:50%}
i.line{border-top:2px solid}i.dashed{border-top:2px dashed}
.plot,.labels{position:relative;margin-left:48px;font-size:13px;color:var(--quiet)}
.plot{height:176px;margin-top:16px}.labels{height:32px}
.plot svg{display:block;width:100%;height:100%;overflow:visible}
.plot span{position:absolute;right:calc(100% + 8px);translate:0 -50%;white-space:nowrap}
.plot path{fill:none;stroke:currentColor;stroke-width:2;vector-effect:non-scaling-stroke}
.plot .rule{stroke:var(--line);stroke-width:1}.plot .zero{stroke-width:1}
.plot .bars{fill:currentColor;stroke:none}.plot .dashed{stroke-width:1.25;stroke-dasharray:4 4}
.plot .points{stroke-width:10;stroke-linecap:round}
.plot rect{fill:var(--ink);opacity:0}.plot rect:hover{opacity:.08}
.labels span{position:absolute;top:8px;translate:-50%;white-space:nowrap}
.slanted span{top:0;translate:-100%;transform-origin:100% 50%;rotate:-55deg}
.broad{display:none}@container (min-width:528px){.broad{display:block}.narrow{display:none}}
.tree{width:100%;min-width:680px;max-width:960px;height:auto}
.tree text{font-size:14px;fill:var(--quiet)}.tree .name{font-weight:600;fill:var(--ink)}
.tree circle{fill:var(--ink)}.end{text-anchor:end}
@media (max-width:599px){.facts{grid-template-columns:minmax(0,1fr);gap:0}
.facts dt{font-size:13px}.facts dd{margin-bottom:8px}}
@media (min-width:768px){body{padding:24px 40px 80px}.lead{margin:32px 0}
.lead strong{font-size:56px}.totals dd{font-size:32px}.plot{height:224px}
.totals{grid-template-columns:repeat(auto-fit,minmax(192px,1fr))}}
@media (min-width:1200px){.columns{grid-template-columns:repeat(2,minmax(0,1fr))}
.beside{grid-template-columns:224px minmax(0,1fr)}.beside .plot{height:272px}}`;

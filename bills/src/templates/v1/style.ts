// How a printed statement looks: A4, quiet, one large figure. Colours mean sources, the same as on
// every page: green neighbours, slate grid.

export const STYLE = `
@page{size:A4;margin:15mm 18mm 16mm;
@bottom-right{content:counter(page) " / " counter(pages);font:8pt system-ui,sans-serif;
color:#5b6670}}
*{box-sizing:border-box}
html{font:9.5pt/1.5 system-ui,-apple-system,"Segoe UI","Noto Sans","PingFang SC",
"Microsoft YaHei",sans-serif;
color:#1c2329;background:#fff;-webkit-print-color-adjust:exact;print-color-adjust:exact}
body{max-width:174mm;margin:0 auto;font-variant-numeric:tabular-nums}
@media screen{body{padding:14mm 5mm}}
@media screen and (max-width:500px){svg text{font-size:15px}.times td,.times th{padding-left:.4mm;
padding-right:.4mm;font-size:8pt}}
section{break-inside:avoid}
header{display:flex;justify-content:space-between;align-items:baseline;gap:8mm;
border-bottom:.4mm solid #1c2329;padding-bottom:2.5mm}
header b{font-size:12pt;font-weight:650;overflow-wrap:anywhere}
header span,.quiet{color:#5b6670}
.whom{display:flex;justify-content:space-between;gap:8mm;margin:5mm 0 0}
.whom p{margin:0;overflow-wrap:anywhere}
h1{font-size:16pt;font-weight:650;line-height:1.25;margin:6.5mm 0 0}
.word{font-size:12pt;color:#5b6670;margin:3mm 0 0}
.amount{font-size:42pt;font-weight:650;line-height:1.1;letter-spacing:-.02em;margin:0 0 2mm}
.amount small{font-size:16pt;font-weight:500;letter-spacing:0;margin-left:1.5mm;color:#5b6670}
.means{font-size:12pt;margin:0 0 1.5mm}.means+p{margin:0}
h2{font-size:11pt;font-weight:650;margin:6mm 0 1.5mm;break-after:avoid}
figure{margin:6mm 0 0;break-inside:avoid}
figcaption{display:flex;justify-content:space-between;font-size:8.5pt;color:#5b6670;
margin-bottom:1.5mm}
figcaption i{font-style:normal;margin-left:4mm}
figcaption i::before{content:"";display:inline-block;width:2.4mm;height:2.4mm;border-radius:.5mm;
background:var(--of);margin-right:1.5mm}
svg{display:block;width:100%;height:auto}
svg .near{fill:#21795a}svg .grid{fill:#a9b4be}
svg line{stroke:#dde2e6;stroke-width:.7}svg line.zero{stroke:#1c2329}
svg text{font-size:8.5px;fill:#5b6670}
table{width:100%;border-collapse:collapse}
th{font-weight:500;color:#5b6670;text-align:right;font-size:8.5pt;vertical-align:bottom;
line-height:1.3}
td{text-align:right;white-space:nowrap}
th:first-child,td:first-child{text-align:left;padding-left:0;white-space:normal;
overflow-wrap:anywhere}
th:last-child,td:last-child{padding-right:0}
th,td{padding:.9mm 1.5mm;border-bottom:.15mm solid #e4e8eb}
thead th{border-bottom:.25mm solid #8d98a2}
thead{display:table-header-group}tr{break-inside:avoid}
.sum td{font-weight:650;border-top:.25mm solid #1c2329;border-bottom:0}
.after td{border-bottom:0;padding-top:.3mm;padding-bottom:.3mm;color:#5b6670}
.rows td,.rows th{padding-top:.6mm;padding-bottom:.6mm;font-size:8.8pt}
.times td:first-child{white-space:nowrap}
.who{margin-top:7mm;padding-top:3.5mm;border-top:.4mm solid #1c2329;font-size:8.8pt}
.who h2{margin-top:0}.who p{margin:0 0 2mm}
code{font:8pt ui-monospace,"DejaVu Sans Mono",Consolas,monospace;overflow-wrap:anywhere}
`;

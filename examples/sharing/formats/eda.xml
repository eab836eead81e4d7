<?xml version="1.0" encoding="UTF-8"?>
<cr:ConsumptionRecord xmlns:cr="http://www.ebutilities.at/schemata/customerprocesses/consumptionrecord/01p41" xmlns:ct="http://www.ebutilities.at/schemata/customerprocesses/common/types/01p20">
  <cr:MarketParticipantDirectory SchemaVersion="01.41">
    <ct:RoutingHeader>
      <ct:DocumentCreationDateTime>2026-03-30T06:00:00Z</ct:DocumentCreationDateTime>
    </ct:RoutingHeader>
  </cr:MarketParticipantDirectory>
  <cr:ProcessDirectory>
    <ct:MeteringPoint>AT0099990000000000000000000000001</ct:MeteringPoint>
    <cr:Energy>
      <cr:MeteringIntervall>QH</cr:MeteringIntervall>
      <cr:EnergyData MeterCode="1-1:1.9.0 G.01" UOM="KWH">
        <cr:EP><cr:DTF>2026-03-29T01:30:00+01:00</cr:DTF><cr:DTT>2026-03-29T01:45:00+01:00</cr:DTT><cr:MM>L1</cr:MM><cr:BQ>0.100000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T01:45:00+01:00</cr:DTF><cr:DTT>2026-03-29T03:00:00+02:00</cr:DTT><cr:MM>L1</cr:MM><cr:BQ>0.200000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T03:00:00+02:00</cr:DTF><cr:DTT>2026-03-29T03:15:00+02:00</cr:DTT><cr:MM>L2</cr:MM><cr:BQ>0.300000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T03:15:00+02:00</cr:DTF><cr:DTT>2026-03-29T03:30:00+02:00</cr:DTT><cr:MM>L3</cr:MM><cr:BQ>0.400000</cr:BQ></cr:EP>
      </cr:EnergyData>
      <cr:EnergyData MeterCode="1-1:2.9.0 G.02" UOM="KWH">
        <cr:EP><cr:DTF>2026-03-29T01:30:00+01:00</cr:DTF><cr:DTT>2026-03-29T01:45:00+01:00</cr:DTT><cr:MM>L1</cr:MM><cr:BQ>0.050000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T01:45:00+01:00</cr:DTF><cr:DTT>2026-03-29T03:00:00+02:00</cr:DTT><cr:MM>L1</cr:MM><cr:BQ>0.000000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T03:00:00+02:00</cr:DTF><cr:DTT>2026-03-29T03:15:00+02:00</cr:DTT><cr:MM>L2</cr:MM><cr:BQ>0.150000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T03:15:00+02:00</cr:DTF><cr:DTT>2026-03-29T03:30:00+02:00</cr:DTT><cr:MM>L3</cr:MM><cr:BQ>0.025000</cr:BQ></cr:EP>
      </cr:EnergyData>
      <cr:EnergyData MeterCode="1-1:2.9.0 G.03" UOM="KWH">
        <cr:EP><cr:DTF>2026-03-29T01:30:00+01:00</cr:DTF><cr:DTT>2026-03-29T01:45:00+01:00</cr:DTT><cr:MM>L1</cr:MM><cr:BQ>0.050000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T01:45:00+01:00</cr:DTF><cr:DTT>2026-03-29T03:00:00+02:00</cr:DTT><cr:MM>L1</cr:MM><cr:BQ>0.000000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T03:00:00+02:00</cr:DTF><cr:DTT>2026-03-29T03:15:00+02:00</cr:DTT><cr:MM>L2</cr:MM><cr:BQ>0.150000</cr:BQ></cr:EP>
        <cr:EP><cr:DTF>2026-03-29T03:15:00+02:00</cr:DTF><cr:DTT>2026-03-29T03:30:00+02:00</cr:DTT><cr:MM>L3</cr:MM><cr:BQ>0.025000</cr:BQ></cr:EP>
      </cr:EnergyData>
    </cr:Energy>
  </cr:ProcessDirectory>
</cr:ConsumptionRecord>

<?xml version="1.0" encoding="UTF-8"?>
<feed xmlns="http://www.w3.org/2005/Atom" xmlns:espi="http://naesb.org/espi">
  <updated>2026-03-30T06:00:00Z</updated>
  <entry>
    <link rel="self" href="/espi/UsagePoint/sample-1"/>
    <content><espi:UsagePoint><espi:ServiceCategory><espi:kind>0</espi:kind></espi:ServiceCategory></espi:UsagePoint></content>
  </entry>
  <entry>
    <link rel="self" href="/espi/ReadingType/1"/>
    <content><espi:ReadingType><espi:accumulationBehaviour>4</espi:accumulationBehaviour><espi:flowDirection>1</espi:flowDirection><espi:powerOfTenMultiplier>-3</espi:powerOfTenMultiplier><espi:uom>72</espi:uom></espi:ReadingType></content>
  </entry>
  <entry>
    <link rel="self" href="/espi/UsagePoint/sample-1/MeterReading/1"/>
    <link rel="related" href="/espi/UsagePoint/sample-1/MeterReading/1/IntervalBlock"/>
    <link rel="related" href="/espi/ReadingType/1"/>
    <content><espi:MeterReading/></content>
  </entry>
  <entry>
    <link rel="up" href="/espi/UsagePoint/sample-1/MeterReading/1/IntervalBlock"/>
    <content>
      <espi:IntervalBlock>
        <espi:IntervalReading><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774744200</espi:start></espi:timePeriod><espi:value>100000</espi:value></espi:IntervalReading>
        <espi:IntervalReading><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774745100</espi:start></espi:timePeriod><espi:value>200000</espi:value></espi:IntervalReading>
        <espi:IntervalReading><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774746000</espi:start></espi:timePeriod><espi:value>300000</espi:value></espi:IntervalReading>
        <espi:IntervalReading><espi:ReadingQuality><espi:quality>8</espi:quality></espi:ReadingQuality><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774746900</espi:start></espi:timePeriod><espi:value>400000</espi:value></espi:IntervalReading>
      </espi:IntervalBlock>
    </content>
  </entry>
  <entry>
    <link rel="self" href="/espi/ReadingType/2"/>
    <content><espi:ReadingType><espi:accumulationBehaviour>4</espi:accumulationBehaviour><espi:flowDirection>19</espi:flowDirection><espi:powerOfTenMultiplier>-3</espi:powerOfTenMultiplier><espi:uom>72</espi:uom></espi:ReadingType></content>
  </entry>
  <entry>
    <link rel="self" href="/espi/UsagePoint/sample-1/MeterReading/2"/>
    <link rel="related" href="/espi/UsagePoint/sample-1/MeterReading/2/IntervalBlock"/>
    <link rel="related" href="/espi/ReadingType/2"/>
    <content><espi:MeterReading/></content>
  </entry>
  <entry>
    <link rel="up" href="/espi/UsagePoint/sample-1/MeterReading/2/IntervalBlock"/>
    <content>
      <espi:IntervalBlock>
        <espi:IntervalReading><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774744200</espi:start></espi:timePeriod><espi:value>50000</espi:value></espi:IntervalReading>
        <espi:IntervalReading><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774745100</espi:start></espi:timePeriod><espi:value>0</espi:value></espi:IntervalReading>
        <espi:IntervalReading><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774746000</espi:start></espi:timePeriod><espi:value>150000</espi:value></espi:IntervalReading>
        <espi:IntervalReading><espi:ReadingQuality><espi:quality>8</espi:quality></espi:ReadingQuality><espi:timePeriod><espi:duration>900</espi:duration><espi:start>1774746900</espi:start></espi:timePeriod><espi:value>25000</espi:value></espi:IntervalReading>
      </espi:IntervalBlock>
    </content>
  </entry>
</feed>

// What the page says when its server does not answer. Unlike the other refusals this is part of the
// first view, because nothing can be fetched once it is needed.

export const AWAY = {
  en:
    'This address does not respond. Your home program or node may be off, or this device is ' +
    'offline. Nothing is lost; the page keeps trying.',
  zh: '此地址没有应答。您的家庭程序或节点可能已关闭，或本设备没有网络。没有任何损失，页面会自动继续。',
  de:
    'Unter dieser Adresse antwortet niemand. Vielleicht ist Ihr Heimprogramm oder der Knoten ' +
    'aus, oder dieses Gerät hat kein Netz. Nichts ging verloren; die Seite macht von selbst ' +
    'weiter.',
};

// What the page says when its server does not answer. Unlike the other refusals this is part of the
// first view, because nothing can be fetched once it is needed.

export const AWAY = {
  en:
    'Nobody answers at this address. Your home or node may be off, or this device has no ' +
    'network. Nothing is lost; the page goes on by itself.',
  zh: '此地址没有应答。您的家庭程序或节点可能已关闭，或本设备没有网络。没有任何损失，页面会自动继续。',
  de:
    'Unter dieser Adresse antwortet niemand. Vielleicht ist Ihr Heimprogramm oder der Knoten ' +
    'aus, oder dieses Gerät hat kein Netz. Nichts ging verloren; die Seite macht von selbst ' +
    'weiter.',
};

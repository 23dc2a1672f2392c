import { count, plural } from '../logic/format'
import type { shards as en } from './en-shards'

export const shards: typeof en = {
  title: 'Shards',
  loading: 'Die Shards werden abgefragt …',
  single: '*Dieser Shard läuft auf einem Rechner*',
  none: 'Alle Konten liegen in diesem Lake. Mit Shards kannst du sie auf mehrere Lakes verteilen oder in einer Region halten.',
  tryIt: 'Drei Shards auf diesem Rechner ausprobieren',
  columns: { shard: 'Shard', health: 'Zustand', members: 'Mitglieder', size: 'Datenbank', version: 'Version' },
  states: { up: 'In Ordnung', degraded: 'Eingeschränkt', down: 'Ausgefallen', unreachable: 'Nicht erreichbar' },
  coordinator: 'Koordinator',
  thisShard: 'Dieser Shard',

  strategy: 'Strategie',
  strategies: {
    hash: 'Hash: Konten werden gleichmäßig verteilt.',
    range: 'Bereich: Konten werden nach ihrer Nummer verteilt.',
    region: 'Region: Konten werden nach dem Wohnort des Mitglieds verteilt.',
  },
  newOnly: 'Das gilt nur für neue Konten.',
  onCoordinator: 'Der Koordinator verteilt neue Konten. Öffne seine Adresse, um die Strategie zu sehen.',
  share: (percent) => `${percent} der neuen Konten`,
  range: (from, to) => (to === null ? `Konten ab ${count(from)}` : `Konten ${count(from)} bis ${count(to)}`),
  polygons: (n) => plural(n, 'Polygon', 'Polygone'),
  map: 'Karte der Regionen. Länder sind an ihrer Hauptstadt markiert.',
  fallback: (shard) => `Alle anderen Wohnorte gehören zu ${shard}.`,
  noFallback: 'Ein Mitglied, dessen Wohnort in keiner Region liegt, kann nicht hinzugefügt werden.',

  account: {
    moving: 'Dein Konto zieht gerade auf einen anderen Server um, deshalb wurde diese Änderung nicht gespeichert. Versuche es gleich noch einmal.',
    moved: (host) => `Dein Konto ist nach ${host} umgezogen.`,
    go: 'Dort weitermachen',
    arrived: (host) => `Dein Konto ist nach ${host} umgezogen. Bitte aktualisiere deine Lesezeichen.`,
  },
  devices: {
    forwarded: (shard, url) => `Dieses Gerät sendet noch über den Shard ${shard} unter ${url}.`,
    removed: (shard) => `Dieses Gerät kann nicht senden, weil der Shard ${shard} entfernt wurde.`,
    change: (url) => `Ändere die Adresse in seiner App auf ${url}.`,
    mqtt: (shard, host) => `Dieses Gerät muss neu eingerichtet werden. Es nutzt MQTT auf dem Shard ${shard}, und MQTT wird nicht weitergeleitet. Ändere den Host in seiner App auf ${host} und prüfe den Port.`,
    sameKey: 'Der Schlüssel bleibt derselbe.',
  },
}

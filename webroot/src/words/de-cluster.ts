import { plural } from './format'
import type { cluster as english } from './en-cluster'

const down = (title: string, service: string) => (host: string) => `${title} auf ${host} antwortet nicht. Sieh dort ins Protokoll: journalctl -u lake-cluster-${service}`

export const cluster: typeof english = {
  title: 'Cluster',
  loading: 'Cluster-Status wird geladen …',
  retrying: (why) => `${why} Der Abruf wird automatisch wiederholt.`,
  asOf: (time, why) => `Stand ${time}. ${why}`,
  single: '*Dieser Lake läuft auf einem Rechner*',
  singleText: 'Auf drei Hosts läuft er weiter, wenn einer ausfällt, und verliert nichts, was er bestätigt hat.',
  tryIt: 'Ein Failover auf diesem Rechner ausprobieren',
  setUp: 'Einen Cluster einrichten',
  states: {
    healthy: '*Der Cluster läuft*',
    degraded: '*Eingeschränkt:* Lesen und Schreiben funktionieren noch',
    read_only: '*Nur Lesen:* kein Standby verfügbar',
    unavailable: '*Ausgefallen:* es gibt keinen Primärserver',
  },
  durability: {
    quorum: 'Änderungen werden erst bestätigt, wenn zwei Hosts sie gespeichert haben.',
    available: 'Solange kein Standby verfügbar ist, werden Änderungen mit nur einer Kopie bestätigt.',
    asynchronous: 'Die Replikation ist asynchron. Bei einem Failover können bestätigte Änderungen verloren gehen.',
  },
  problems: 'Probleme',
  hosts: 'Hosts',
  columns: { host: 'Host', role: 'Datenbank', timeline: 'Timeline', lag: 'Rückstand', etcd: 'etcd', redis: 'Redis' },
  roles: { primary: 'Primärserver', sync_standby: 'Synchroner Standby', standby: 'Standby', not_replicating: 'Repliziert nicht', unreachable: 'Nicht erreichbar', none: 'Keine' },
  etcdStates: { up: 'Läuft', no_majority: 'Keine Mehrheit', down: 'Ausgefallen', none: '–' },
  redisStates: { primary: 'Primär', replica: 'Replikat', down: 'Ausgefallen', none: '–' },
  quorum: 'Quorum',
  copies: 'Kopien der Daten',
  votes: 'Aktive etcd-Mitglieder',
  outOf: (have, all, needed) => `${have} von ${all}, ${needed} nötig`,
  slots: 'Replikations-Slots',
  slot: (active, size) => `${active ? 'Aktiv' : 'Inaktiv'}, hält ${size} Log`,
  noSlots: 'Kein Standby ist verbunden.',
  unknown: 'Ohne Primärserver unbekannt.',
  archive: 'Archiv',
  archiveOff: 'Aus. Setze „archive“ in der Cluster-Datei, um einen Zeitpunkt wiederherstellen zu können.',
  archived: 'Zuletzt archiviert',
  ago: (time) => `vor ${time}`,
  never: 'Noch nie',
  waiting: 'Ausstehend',
  segments: (n) => plural(n, 'Log-Segment', 'Log-Segmente'),
  messages: {
    'no-answer': () => 'Kein Host antwortet. Prüfe, ob sie laufen und ob dieser Rechner ihre Ports erreicht.',
    'etcd-majority': () => 'etcd hat keine Mehrheit, deshalb kann kein Host Primärserver sein. Starte oder verbinde mehr als die Hälfte seiner Hosts.',
    'no-primary': (host) =>
      'Es gibt keinen Primärserver. Ein Failover dauert etwa 30 Sekunden. Dauert es länger, ' +
      (host
        ? `behebe die anderen Probleme oder starte den letzten Primärserver. Host ${host} läuft und hat alle bestätigten Änderungen. Sein Log nennt den Grund: journalctl -u lake-cluster-patroni`
        : 'starte den letzten Primärserver oder seinen synchronen Standby: Nur sie haben alle bestätigten Änderungen.'),
    'failover-lag-limit': (_, lake) => `Patronis maximum_lag_on_failover hindert einen zurückliegenden synchronen Standby an der Übernahme. Hebe die Grenze auf mit: ${lake('cluster apply')}`,
    'no-quorum': () => 'Kein Standby bestätigt Änderungen, deshalb werden sie abgelehnt. Starte oder verbinde einen Standby.',
    'no-sync-standby': () => 'Es gibt keinen synchronen Standby, deshalb kann kein Host den Primärserver ablösen.',
    'durability-differs': (_, lake) => `Die Einstellung „durability“ weicht von der Cluster-Datei ab. Korrigiere die Datei oder führe aus: ${lake('cluster apply')}`,
    'standby-names': (_, lake) => `synchronous_standby_names wurde von Hand gesetzt, deshalb kann ein Failover bestätigte Daten verlieren. Die Abhilfe nennt: ${lake('cluster doctor')}`,
    'patroni-etcd3': (host) => `Die Patroni-Version auf ${host} kann mit etcd3 zwei Primärserver wählen. Installiere Patroni 3.0.3 oder neuer.`,
    'unsafe-parameter': (name) => `Der PostgreSQL-Parameter ${name} kann bestätigte Daten verlieren. Setze ihn auf „on“.`,
    paused: (_, lake) => `Das automatische Failover ist pausiert. Setze es fort mit: ${lake('cluster resume')}`,
    'host-down': (host) => `Host ${host} antwortet nicht. Starte ihn; er tritt von selbst wieder bei.`,
    'not-replicating': (host, lake) => `Host ${host} erhält keine Änderungen vom Primärserver. Bleibt das so, kopiere die Daten neu: ${lake(`cluster reinit ${host}`)}`,
    lagging: (host) => `Host ${host} liegt mehr als 256 MB zurück. Prüfe seine Festplatte und sein Netzwerk.`,
    'etcd-isolated': (host) => `etcd auf ${host} erreicht die anderen Mitglieder nicht. Prüfe sein Netzwerk.`,
    'patroni-down': down('Patroni', 'patroni'),
    'etcd-down': down('etcd', 'etcd'),
    'redis-down': down('Redis', 'redis'),
    'redis-no-primary': () => 'Redis hat keinen Primärserver, deshalb wird der Cache nicht geteilt. Bleibt das so, obwohl die meisten Hosts laufen, setze Redis zurück (docs/operating/cluster.md).',
    'slot-inactive': (slot) => `Der ungenutzte Replikations-Slot ${slot} hält mehr als 1 GB Log auf dem Primärserver. Starte seinen Standby oder lösche den Slot.`,
    'archive-failing': () => 'Die Archivierung schlägt fehl, deshalb wächst das Log auf dem Primärserver. Prüfe, ob das Archiv erreichbar ist und Platz hat.',
  },
}

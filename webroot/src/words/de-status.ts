import { dayOf, longDay } from './format'

/**
 * The sentences of the server's status reports, which are English in the API, each with its German text. `*` stands for a
 * value, which `$1`, `$2` and `$3` insert. Where several patterns fit, the first one counts.
 */
const SENTENCES: Record<string, string> = {
  'Not checked yet': 'Noch nicht geprüft',
  'No status report for * seconds': 'Seit $1 Sekunden keine Statusmeldung',

  'No receiver is configured, so alerts appear only on the Alerts page': 'Es ist kein Empfänger eingerichtet, daher erscheinen Warnungen nur auf ihrer Seite',
  'Alerts are sent by * and *': 'Warnungen werden per $1 und $2 gesendet',
  'Alerts are sent by *': 'Warnungen werden per $1 gesendet',

  'No backups yet': 'Noch keine Sicherungen',
  '1 backup (* MB), the latest from *': '1 Sicherung ($1 MB) vom $2',
  '* backups (* MB), the latest from *': '$1 Sicherungen ($2 MB), die letzte vom $3',
  'Another process of this lake makes the backups': 'Ein anderer Prozess dieses Lakes erstellt die Sicherungen',
  'Nightly backups are off (lake.backup.keep is 0)': 'Nächtliche Sicherungen sind aus (lake.backup.keep ist 0)',
  'The next backup runs at night if data has changed': 'Die nächste Sicherung läuft nachts, falls sich Daten geändert haben',
  'No backup is outside the data folder': 'Keine Sicherung liegt außerhalb des Datenordners',
  'Choose a second place in Settings › Backup': 'Wähle unter Einstellungen › Sicherung einen zweiten Ort',
  'The second place has no backup yet': 'Am zweiten Ort liegt noch keine Sicherung',
  'The nightly backups are not encrypted yet': 'Die nächtlichen Sicherungen sind noch nicht verschlüsselt',
  'Backups to * have not begun': 'Die Sicherungen nach $1 haben noch nicht begonnen',
  'A backup was encrypted with a key that you may not have': 'Eine Sicherung wurde mit einem Schlüssel verschlüsselt, den du vielleicht nicht hast',
  'A manual backup from * is in *': 'Eine manuelle Sicherung vom $1 liegt in $2',
  'The verification of * failed': 'Die Prüfung von $1 ist fehlgeschlagen',
  'Last verified on *': 'Zuletzt geprüft am $1',
  'Backups are unavailable': 'Sicherungen sind nicht möglich',
  'The archive is not encrypted': 'Das Archiv ist nicht verschlüsselt',
  'Archiving has not begun, because the archive must be encrypted': 'Die Archivierung hat noch nicht begonnen, weil das Archiv verschlüsselt sein muss',
  'Confirm the recovery key in Settings › Backup, or with: *': 'Bestätige den Wiederherstellungsschlüssel unter Einstellungen › Sicherung oder führe aus: $1',
  'No base backup yet': 'Noch keine Basissicherung',
  'Recovery is possible back to *': 'Eine Wiederherstellung ist zurück bis zum $1 möglich',
  'The latest base backup is from *': 'Die letzte Basissicherung ist vom $1',
  'A base backup is running': 'Eine Basissicherung läuft',
  'The state of archiving is unknown': 'Der Zustand der Archivierung ist unbekannt',
  "Archiving is stuck: * MB of changes are waiting, and will fill the database's disk": 'Die Archivierung hängt: $1 MB an Änderungen warten und werden die Festplatte der Datenbank füllen',
  "The lake process on the primary's host has not set up the archive yet": 'Der Lake-Prozess auf dem Host des Primärservers hat das Archiv noch nicht eingerichtet',
  "See PostgreSQL's log for the cause": 'Die Ursache steht im Protokoll von PostgreSQL',
  'It retries every minute': 'Jede Minute folgt ein neuer Versuch',

  'Caching in memory and in Redis': 'Der Cache liegt im Arbeitsspeicher und in Redis',
  'Redis is unavailable': 'Redis ist nicht erreichbar',
  'Redis is not in use': 'Redis wird nicht verwendet',
  'Caching in memory only': 'Der Cache liegt nur im Arbeitsspeicher',
  'The cache served *% of * requests in the last hour and saved * of database time': 'Der Cache hat in der letzten Stunde $1 % von $2 Anfragen beantwortet und $3 Datenbankzeit gespart',
  'Not enough requests yet to evaluate the cache': 'Noch zu wenige Anfragen, um den Cache zu bewerten',
  'Few requests in the last hour': 'Wenige Anfragen in der letzten Stunde',
  'Since startup, the cache has served *% of * requests and saved * of database time': 'Seit dem Start hat der Cache $1 % von $2 Anfragen beantwortet und $3 Datenbankzeit gespart',
  'Cache warming is off': 'Das Vorladen ist aus',
  'Cache warming is paused': 'Das Vorladen ist angehalten',
  'Cache warming is suspended because it did not help': 'Das Vorladen ruht, weil es nicht geholfen hat',
  'Not enough data yet to evaluate cache warming': 'Noch zu wenige Daten, um das Vorladen zu bewerten',
  'Cache warming improves the hit ratio: * percentage points': 'Das Vorladen verbessert die Trefferquote: $1 Prozentpunkte',
  'Cache warming has little effect: * percentage points': 'Das Vorladen bewirkt wenig: $1 Prozentpunkte',

  'The database is available': 'Die Datenbank ist erreichbar',
  'The database is unavailable': 'Die Datenbank ist nicht erreichbar',
  'Imports will resume when it is back': 'Importe laufen weiter, sobald sie zurück ist',
  'The primary is *, and * hosts have the data': 'Der Primärserver ist $1, und $2 Hosts haben die Daten',
  'This lake has no shards': 'Dieser Lake hat keine Shards',
  'All * shards are reachable': 'Alle $1 Shards sind erreichbar',
  'No index is missing, invalid or known to be corrupt': 'Kein Index fehlt, ist ungültig oder als beschädigt bekannt',
  'The indexes cannot be listed': 'Die Indizes lassen sich nicht auflisten',
  'Repair is needed for * and * more': 'Eine Reparatur ist nötig für $1 und $2 weitere',
  'Repair is needed for *': 'Eine Reparatur ist nötig für $1',
  'For details, run: *': 'Einzelheiten zeigt: $1',

  'All derived data is up to date': 'Alle abgeleiteten Daten sind aktuell',
  'Catching up with recent changes: *': 'Die letzten Änderungen werden nachgetragen: $1',
  'An update this month improved the timeline rules and changed * days': 'Ein Update hat in diesem Monat die Regeln der Timeline verbessert und $1 Tage geändert',
  'Update failed and will be retried: *': 'Die Aktualisierung ist fehlgeschlagen und wird wiederholt: $1',
  'See the log for details': 'Einzelheiten stehen im Protokoll',
  'Until then, derived data may be stale and some queries slower': 'Bis dahin können abgeleitete Daten veraltet und manche Abfragen langsamer sein',

  'Ready to import': 'Bereit für Importe',
  'Uploaded files still to move to lake.originals.url: *': 'Hochgeladene Dateien, die noch nach lake.originals.url umziehen: $1',
  'Uploaded files cannot be stored': 'Hochgeladene Dateien lassen sich nicht speichern',
  'An import is waiting: *': 'Ein Import wartet',
  'It will resume automatically': 'Er läuft von selbst weiter',
  'Ready to receive live data': 'Bereit für Live-Daten',
  'Live data is refused until the database accepts changes again': 'Live-Daten werden abgelehnt, bis die Datenbank wieder Änderungen annimmt',
  'Some live data is stored but cannot be shown yet': 'Einige Live-Daten sind gespeichert, lassen sich aber noch nicht anzeigen',
  'It is retried every hour': 'Jede Stunde folgt ein neuer Versuch',

  'Not connected': 'Nicht verbunden',
  'Connected': 'Verbunden',
  'The last sync failed': 'Der letzte Abgleich ist fehlgeschlagen',
  'Email threads are updated as emails arrive': 'Unterhaltungen werden aktualisiert, sobald E-Mails eintreffen',
  'Email threads cannot be updated': 'Unterhaltungen lassen sich nicht aktualisieren',
  'Media files cannot be prepared': 'Mediendateien lassen sich nicht vorbereiten',
  'Previews are made of photos and videos': 'Für Fotos und Videos gibt es Vorschaubilder',
  'Previews are made of photos, but not of videos (ffmpeg is not installed)': 'Für Fotos gibt es Vorschaubilder, für Videos nicht (ffmpeg ist nicht installiert)',
  'Previews are made of JPEG and PNG photos (libvips is not installed) and videos': 'Für JPEG- und PNG-Fotos (libvips ist nicht installiert) und für Videos gibt es Vorschaubilder',
  'Previews are made of JPEG and PNG photos (libvips is not installed), but not of videos (ffmpeg is not installed)': 'Nur für JPEG- und PNG-Fotos gibt es Vorschaubilder (libvips und ffmpeg sind nicht installiert)',
  'Search by words and by meaning is available': 'Die Suche nach Wörtern und nach Bedeutung ist verfügbar',
  'Only search by words is available': 'Nur die Suche nach Wörtern ist verfügbar',

  'Rate limits are shared by all processes': 'Die Anfragelimits gelten für alle Prozesse gemeinsam',
  'Rate limits apply to this process only': 'Die Anfragelimits gelten nur für diesen Prozess',
  'The certificate expired at *; renew *': 'Das Zertifikat ist am $1 abgelaufen; erneuere $2',
  'The certificate is valid until *; renew *': 'Das Zertifikat gilt bis zum $1; erneuere $2',
  'The certificate is valid until *': 'Das Zertifikat gilt bis zum $1',
  'The previous certificate remains in use': 'Das bisherige Zertifikat wird weiter verwendet',
  'The broker is listening on *': 'Der Broker ist unter $1 erreichbar',
  'Another process is listening on *': 'Ein anderer Prozess belegt $1',
  'This process takes over when it exits': 'Dieser Prozess übernimmt, sobald der andere endet',
  'Choose another port or, if your own broker uses this one, set lake.mqtt.client.url instead': 'Wähle einen anderen Port, oder setze lake.mqtt.client.url, falls dein eigener Broker diesen nutzt',
  'Another process of this lake is connected to *': 'Ein anderer Prozess dieses Lakes ist mit $1 verbunden',
  'Connected to *': 'Verbunden mit $1',
  'Not connected to *': 'Nicht verbunden mit $1',
  'Pulling *': 'Nachrichten aus $1 werden abgerufen',
}

const PATTERNS = Object.entries(SENTENCES).map(([english, german]) => [new RegExp(`^${english.replace(/[.()]/g, '\\$&').replaceAll('*', '(.+?)')}$`), german] as const)

const MONTHS = ['January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November', 'December']

/** A number or date of the server in German form. Names and addresses stay as they are. */
function formatValue(value: string): string {
  const [, day = '', month = '', year, time] = /^(\d+) (\w+) (\d{4}), (\d\d:\d\d)$/.exec(value) ?? []
  if (time) return `${longDay(Date.UTC(Number(year), MONTHS.indexOf(month), Number(day)) / 86_400_000)}, ${time}`
  if (/^\d{4}-\d\d-\d\dT[\d:.]+Z$/.test(value)) return longDay(dayOf(value))
  if (value === 'email') return 'E-Mail'
  return /^[+-]?[\d,]+(\.\d+)?( \w+)?$/.test(value) ? value.replace(/[.,]/g, (mark) => (mark === '.' ? ',' : '.')) : value
}

/**
 * A status report in German. If it says more than that, such as an error from PostgreSQL, `original` has its English text.
 */
export function describeStatus(detail: string): { text: string; original?: string } {
  const translated = detail.split(/(?<=\.) (?=[A-Z\d])/).map((sentence) => {
    const bare = sentence.replace(/\.$/, '')
    const [pattern, german = ''] = PATTERNS.find(([known]) => known.test(bare)) ?? []
    const values = pattern?.exec(bare)?.slice(1)
    return { text: values && german.replace(/\$(\d)/g, (_, n: string) => formatValue(values[Number(n) - 1] ?? '')) + sentence.slice(bare.length), isWhole: values?.every((_, i) => german.includes(`$${i + 1}`)) }
  })
  const text = translated.flatMap((sentence) => sentence.text ?? []).join(' ') || 'Die Einzelheiten stehen in der Originalmeldung.'
  return translated.every((sentence) => sentence.isWhole) ? { text } : { text, original: detail }
}

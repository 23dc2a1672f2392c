/**
 * The sentences of the notes on imported files, which are English in the API, each with its German text. `*` stands for a
 * text and `#` for a number, which `$1`, `$2` and `$3` insert. Where several patterns fit, the first one counts.
 */
const SENTENCES: Record<string, string> = {
  // Times, zones and encodings
  'Times without a zone were read as UTC': 'Zeiten ohne Zeitzone wurden als UTC gelesen',
  'The times have no time zone; assumed UTC': 'Die Zeiten haben keine Zeitzone; UTC wurde angenommen',
  'The times are local; assumed the time zone at each point': 'Die Zeiten sind Ortszeiten; die Zeitzone des jeweiligen Punkts wurde angenommen',
  'Local times were converted using the time zone at their location': 'Ortszeiten wurden mit der Zeitzone ihres Standorts umgerechnet',
  'Local times without a location are shown in the time zone you were in that day or, if that is unknown, in your current time zone': 'Für Ortszeiten ohne Standort gilt die Zeitzone, in der du an dem Tag warst, oder sonst deine aktuelle',
  'The time zone "*" is unknown; assumed the time zone at each point': 'Die Zeitzone „$1“ ist unbekannt; die des jeweiligen Punkts wurde angenommen',
  'The time zone "*" is ambiguous; assumed the closest match for each point': 'Die Zeitzone „$1“ ist mehrdeutig; für jeden Punkt wurde die nächstliegende angenommen',
  'The time zone "*" is unknown; assumed *': 'Die Zeitzone „$1“ ist unbekannt; $2 wurde angenommen',
  'The time zone "*" is unknown': 'Die Zeitzone „$1“ ist unbekannt',
  'The time zone * is ambiguous; assumed *, as in *': 'Die Zeitzone $1 ist mehrdeutig; $2 wie in $3 wurde angenommen',
  'The date order is ambiguous; assumed day first (dmy)': 'Das Datumsformat ist mehrdeutig; Tag/Monat/Jahr wurde angenommen',
  'The date order is ambiguous; assumed month first (mdy)': 'Das Datumsformat ist mehrdeutig; Monat/Tag/Jahr wurde angenommen',
  'The date order is ambiguous; assumed year first (ymd)': 'Das Datumsformat ist mehrdeutig; Jahr/Monat/Tag wurde angenommen',
  '* had no effect: the dates cannot be in that order': '$1 hatte keine Wirkung: Die Datumsangaben passen nicht dazu',
  '* had no effect: the dates end with the year': '$1 hatte keine Wirkung: Die Datumsangaben enden mit dem Jahr',
  '* had no effect: the dates are unambiguous': '$1 hatte keine Wirkung: Die Datumsangaben sind eindeutig',
  '* had no effect: all times in the table have a time zone': '$1 hatte keine Wirkung: Alle Zeiten der Tabelle haben eine Zeitzone',
  '* had no effect: the file is marked as UTF-8': '$1 hatte keine Wirkung: Die Datei ist als UTF-8 gekennzeichnet',
  '* had no effect: the file is UTF-16': '$1 hatte keine Wirkung: Die Datei ist in UTF-16 kodiert',
  'Some text is not UTF-8; assumed the encoding *': 'Ein Teil des Texts ist nicht in UTF-8 kodiert; $1 wurde angenommen',
  'Some text is not UTF-8 and declares no known encoding; assumed *': 'Ein Teil des Texts ist nicht in UTF-8 kodiert und nennt keine bekannte Kodierung; $1 wurde angenommen',
  'Further assumptions are not listed': 'Weitere Annahmen sind nicht aufgeführt',

  // Tables and tracks
  'It resembles a Netflix viewing history, but has other columns besides Title and Date': 'Sie ähnelt einem Netflix-Verlauf, hat aber weitere Spalten außer Title und Date',
  'If it is one, delete them or name the file *': 'Falls sie einer ist, lösche diese Spalten oder nenne die Datei $1',
  "It resembles Netflix's viewing activity, but lacks these columns: *": 'Sie ähnelt einem Netflix-Verlauf, aber diese Spalten fehlen: $1',
  'It resembles a Last.fm history, but lacks these columns: *': 'Sie ähnelt einem Last.fm-Verlauf, aber diese Spalten fehlen: $1',
  'If it is an export that was edited, import the original file instead': 'Falls sie ein bearbeiteter Export ist, importiere stattdessen die Originaldatei',
  'Found no latitude and longitude columns; if it has locations, name the columns "*", "*" and "*"': 'Es wurden keine Spalten für Breiten- und Längengrad gefunden; falls sie Standorte enthält, nenne die Spalten „$1“, „$2“ und „$3“',
  'Title rows above the table were left out': 'Titelzeilen über der Tabelle wurden ausgelassen',
  'Values that are not grouped by user and device were left out': 'Werte, die nicht nach Benutzer und Gerät gruppiert sind, wurden ausgelassen',
  'Assumed that X is the longitude and Y the latitude, in degrees': 'X wurde als Längengrad und Y als Breitengrad gelesen',
  'Assumed that the dates are spreadsheet serial numbers': 'Die Datumsangaben wurden als fortlaufende Zahlen einer Tabellenkalkulation gelesen',
  'Assumed that O in a longitude means west': 'Ein O im Längengrad wurde als Westen gelesen',
  'Assumed that O in a longitude means east': 'Ein O im Längengrad wurde als Osten gelesen',
  'For east, write E': 'Schreibe E für Osten',
  'For west, write W': 'Schreibe W für Westen',
  'Several columns contain dates or times; assumed that "*" applies to the point': 'Mehrere Spalten enthalten Datum oder Uhrzeit; für den Punkt wurde „$1“ verwendet',
  'To use another, rename it to "*"': 'Um eine andere zu verwenden, benenne sie in „$1“ um',
  'Non-numeric values in the column "*", such as "*", were not stored': 'Werte der Spalte „$1“, die keine Zahlen sind, etwa „$2“, wurden nicht gespeichert',
  'The column “*” was not read': 'Die Spalte „$1“ wurde nicht gelesen',
  'Sheets without latitude and longitude columns were not read: *': 'Blätter ohne Spalten für Breiten- und Längengrad wurden nicht gelesen: $1',
  'Found no latitude and longitude columns': 'Es wurden keine Spalten für Breiten- und Längengrad gefunden',
  'To import points, name the columns "latitude", "longitude" and "time"': 'Um Punkte zu importieren, nenne die Spalten „latitude“, „longitude“ und „time“',

  // Health
  'The times of steps, distance, heart rate and workouts have no zone and were read as UTC, as Fitbit writes them': 'Die Zeiten von Schritten, Strecken, Puls und Trainings haben keine Zeitzone und wurden als UTC gelesen, wie Fitbit sie schreibt',
  '* changes this only for a file that is imported by itself': '$1 ändert das nur bei einer einzeln importierten Datei',
  'Fitbit writes these times in UTC, but they were read in the zone that you chose': 'Fitbit schreibt diese Zeiten in UTC, sie wurden aber in der gewählten Zeitzone gelesen',
  'Calories and weight have local times without a zone, and count on the dates in the files': 'Kalorien und Gewicht haben Ortszeiten ohne Zeitzone und zählen zum Datum in der Datei',
  "Sleep times were read as local times: Fitbit's older tables wrongly label them as UTC": 'Schlafzeiten wurden als Ortszeiten gelesen: Ältere Tabellen von Fitbit bezeichnen sie fälschlich als UTC',
  'Weights were read as pounds, which Fitbit exports whatever unit its app shows': 'Gewichte wurden als Pfund (lb) gelesen, weil Fitbit sie immer so exportiert',
  'Workouts that are marked as deleted were left out': 'Als gelöscht markierte Trainings wurden ausgelassen',
  'A file of workouts has no unit for their ascent; assumed feet from its values': 'Eine Datei mit Trainings nennt keine Einheit für den Anstieg; nach ihren Werten wurden Fuß angenommen',
  'A file of workouts has no unit for their ascent; assumed metres from its values': 'Eine Datei mit Trainings nennt keine Einheit für den Anstieg; nach ihren Werten wurden Meter angenommen',

  // Chats, posts, plays, photos and web history
  'Of messages longer than 1 MB, only the first 1 MB was kept': 'Nachrichten über 1 MB wurden auf 1 MB gekürzt',
  'The attachments of MMS stay in the backup file; their names, types and sizes were imported': 'Die Anhänge von MMS bleiben in der Sicherungsdatei; ihre Namen, Typen und Größen wurden importiert',
  'Messenger and Instagram write the same format; assumed Messenger': 'Messenger und Instagram schreiben dasselbe Format; Messenger wurde angenommen',
  'For Instagram, undo the import and import a folder or zip that has "instagram" in its name': 'Mache für Instagram den Import rückgängig und importiere einen Ordner oder ein ZIP-Archiv mit „instagram“ im Namen',
  'The file name does not say which chat this is, so its senders identify it': 'Der Dateiname nennt den Chat nicht, daher wird er an den Absendern erkannt',
  'Import exports under their original names to have them joined reliably': 'Importiere Exporte unter ihrem ursprünglichen Namen, damit sie zuverlässig zusammengeführt werden',
  'The file mixes date orders; dates that are invalid in the main one were read in the other': 'Die Datei mischt Datumsformate; was im häufigeren ungültig ist, wurde im anderen gelesen',
  'The years are those of the * calendar, and were converted': 'Die Jahre wurden aus einem anderen Kalender ($1) umgerechnet',
  'The times have a word beside them that is not known as AM or PM, and were read as 24-hour times': 'Neben den Uhrzeiten steht ein unbekanntes Wort; sie wurden im 24-Stunden-Format gelesen',
  'If they are wrong, set the phone to 24-hour time and export the chat again': 'Falls sie falsch sind, stelle das Handy auf dieses Format um und exportiere den Chat erneut',
  'Telegram exported some messages as empty placeholders, which were left out': 'Telegram hat einige Nachrichten als leere Platzhalter exportiert; sie wurden ausgelassen',
  'Update Telegram Desktop and export again to get them': 'Aktualisiere Telegram Desktop und exportiere erneut, um sie zu erhalten',
  'This Telegram export is in the format HTML, from which chats cannot be read': 'Dieser Telegram-Export hat das Format HTML, aus dem sich keine Chats lesen lassen',
  "In Telegram Desktop, open Settings > Advanced > Export Telegram data, or Export chat history in a chat's menu, and choose the format JSON": 'Exportiere in Telegram Desktop unter Einstellungen > Erweitert oder im Menü eines Chats erneut, und wähle das Format JSON',
  'This Facebook, Messenger or Instagram download is in the format HTML, from which chats and posts cannot be read': 'Dieser Download von Facebook, Messenger oder Instagram hat das Format HTML, aus dem sich keine Chats und Beiträge lesen lassen',
  'Request it again in Accounts Center > Your information and permissions > Export your information, and choose the format JSON': 'Fordere ihn in der Kontenübersicht unter „Deine Informationen und Berechtigungen“ erneut an, und wähle das Format JSON',
  'Long posts whose beginning was not found in tweets.js were stored as posts of their own': 'Lange Beiträge, deren Anfang in tweets.js fehlt, wurden als eigene Beiträge gespeichert',
  'They are joined if both files are imported together, in the zip or in a folder': 'Sie werden zusammengeführt, wenn du beide Dateien gemeinsam im ZIP-Archiv oder in einem Ordner importierst',
  'This archive has only the dates of posts before November 2010': 'Dieses Archiv enthält für Beiträge vor November 2010 nur das Datum',
  'A newer archive has their times, and would add them a second time': 'Ein neueres Archiv enthält ihre Uhrzeiten und würde sie ein zweites Mal hinzufügen',
  'Likes have no time in the archive': 'Likes haben im Archiv keine Zeit',
  'Search finds them, but they are on no day': 'Die Suche findet sie, aber sie gehören zu keinem Tag',
  'The track that was playing during the export has no time yet and was left out': 'Der Titel, der während des Exports lief, hat noch keine Zeit und wurde ausgelassen',
  'Rows without an exact uts have the time in utc_time, which has no seconds': 'Zeilen ohne genauen Wert in uts haben die Zeit aus utc_time, die keine Sekunden enthält',
  'Offline plays without a plausible offline_timestamp have the time of their upload': 'Offline gehörte Titel ohne plausiblen offline_timestamp haben die Zeit ihres Hochladens',
  'Photos from the trash of Google Photos are stored, but not shown': 'Fotos aus dem Papierkorb von Google Fotos werden gespeichert, aber nicht angezeigt',
  'Thumbnails in the caches of other programs, such as @eaDir, were left out': 'Vorschaubilder in den Caches anderer Programme, etwa @eaDir, wurden ausgelassen',
  'If the browser was running when this file was copied, its latest visits are in a -wal file': 'Falls der Browser beim Kopieren lief, stehen die letzten Besuche in einer -wal-Datei',
  'Import both files in one zip under their original names, or quit the browser and copy the file again': 'Importiere beide Dateien unter ihren ursprünglichen Namen in einem ZIP-Archiv, oder beende den Browser und kopiere die Datei erneut',

  // Exports of a lake, and re-reading
  'These are the originals of an export': 'Dies sind die Originale eines Exports',
  'They provide its photos and emails, and add no records': 'Sie liefern seine Fotos und E-Mails und fügen keine Datensätze hinzu',
  'They provide its photos, documents and emails, and add no records': 'Sie liefern seine Fotos, Dokumente und E-Mails und fügen keine Datensätze hinzu',
  'This table was stored as a document': 'Diese Tabelle wurde als Dokument gespeichert',
  'These unknown fields were not imported: *': 'Diese unbekannten Felder wurden nicht importiert: $1',
  'The columns after device_name were not imported': 'Die Spalten nach device_name wurden nicht importiert',
  'An export as NDJSON or ZIP keeps them': 'Ein Export als NDJSON oder ZIP behält sie',
  'Re-reading does not add the edits of an export again': 'Erneutes Lesen fügt die Änderungen eines Exports nicht noch einmal hinzu',
  'Re-reading does not add privacy zones or geofences': 'Erneutes Lesen fügt keine Privatzonen oder Geofences hinzu',
  'To add them, undo the import and repeat it': 'Mache dazu den Import rückgängig und wiederhole ihn',
  'Files that you hid or deleted as documents were not converted': 'Dateien, die du als Dokumente ausgeblendet oder gelöscht hast, wurden nicht umgewandelt',
  'To convert them, restore them and re-read the import': 'Stelle sie dazu wieder her und lies den Import erneut',

  // Damaged and unsupported files
  'The file is truncated': 'Die Datei ist abgeschnitten',
  'The file is truncated at byte #': 'Die Datei ist bei Byte $1 abgeschnitten',
  'The file is damaged at byte #': 'Die Datei ist bei Byte $1 beschädigt',
  'Cannot read past byte #: the file is truncated': 'Die Datei ist bei Byte $1 abgeschnitten',
  'Cannot read past byte #: the data is damaged': 'Die Datei ist ab Byte $1 beschädigt',
  'The archive is truncated or damaged after 1 entry': 'Das Archiv ist nach dem ersten Eintrag abgeschnitten oder beschädigt',
  'The archive is truncated or damaged after # entries': 'Das Archiv ist nach $1 Einträgen abgeschnitten oder beschädigt',
  'The end of this zip archive is missing or damaged, so files may be missing': 'Das Ende dieses ZIP-Archivs fehlt oder ist beschädigt, daher können Dateien fehlen',
  'Everything before * was kept': 'Alles davor wurde übernommen',
  'The * before it were kept': 'Alle vollständigen Datensätze davor wurden übernommen',
  'Everything readable was kept': 'Alles Lesbare wurde übernommen',
  'Everything readable before and after it was kept': 'Alles Lesbare davor und danach wurde übernommen',
  'Export it again': 'Exportiere die Datei erneut',
  'Export it again to get the rest': 'Exportiere die Datei erneut, um den Rest zu erhalten',
  'Download * again to get the rest': 'Lade die Datei erneut herunter, um den Rest zu erhalten',
  'Make a new backup to get the rest': 'Erstelle eine neue Sicherung, um den Rest zu erhalten',
  'This file is encrypted': 'Diese Datei ist verschlüsselt',
  'Extract the archive with its password and import the files': 'Entpacke das Archiv mit seinem Passwort und importiere die Dateien',
  'This is a 7z archive': 'Dies ist ein 7z-Archiv',
  'This is a RAR archive': 'Dies ist ein RAR-Archiv',
  'Extract it and import the files': 'Entpacke es und importiere die Dateien',
  'This file is empty (0 bytes)': 'Diese Datei ist leer (0 Bytes)',
  'The download or extraction may have failed': 'Vielleicht ist das Herunterladen oder Entpacken fehlgeschlagen',
  'This is a PDF document': 'Dies ist ein PDF-Dokument',
  'Locations cannot be extracted from it': 'Standorte lassen sich daraus nicht lesen',
  'This is a web page (HTML)': 'Dies ist eine Webseite (HTML)',
  'This is a binary file in an unknown format': 'Dies ist eine Binärdatei in einem unbekannten Format',
  'This is * in an unsupported format': 'Das Format dieser Datei wird nicht unterstützt',
  'To store it as a document, import it inside a folder or zip': 'Um die Datei als Dokument zu speichern, importiere sie in einem Ordner oder ZIP-Archiv',
  'Expected a Google Takeout (zip or tgz), an export from another service, tracks such as GPX, KML, FIT or TCX, *, emails, contacts or calendars': 'Erwartet werden ein Google Takeout (ZIP oder TGZ), der Export eines anderen Dienstes, Tracks wie GPX, KML, FIT oder TCX, Fotos, Dokumente, E-Mails, Kontakte oder Kalender',
}

const PATTERNS = Object.entries(SENTENCES).map(([english, german]) =>
  [new RegExp(`^${english.replace(/[.()]/g, '\\$&').replaceAll('*', '(.+?)').replaceAll('#', '([\\d,]+)')}\\.$`), `${german}.`, english.includes('#')] as const)

/** A note in German. An unknown sentence stays English, so that nothing is lost. */
export function translateNote(note: string): string {
  return note.split(/(?<=\.) (?=[A-Z\d“])/).map((sentence) => {
    const [pattern, german = '', hasNumber] = PATTERNS.find(([known]) => known.test(sentence)) ?? []
    if (!pattern) return sentence
    const text = sentence.replace(pattern, german).replace(/^“(.+?)”/, '„$1“')
    return hasNumber ? text.replace(/(?<=\d),(?=\d)/g, '.') : text
  }).join(' ')
}

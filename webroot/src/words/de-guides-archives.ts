import type { archiveGuides as english } from './en-guides-archives'

/** The guides of Add data to iCloud Photos, Outlook and notes. */
export const archiveGuides: typeof english = {
  icloudPhotos: {
    name: 'iCloud-Fotos',
    steps: [
      'Melde dich auf privacy.apple.com an und klicke auf *Kopie deiner Daten anfordern*.',
      'Wähle *iCloud-Fotos* und eine maximale Dateigröße.',
      'Apple schickt dir eine E-Mail, sobald die Kopie bereit ist. Lade alle Teile herunter und ziehe sie in beliebiger Reihenfolge hierher, ohne sie zu entpacken.',
    ],
    about: 'Kann bis zu sieben Tage dauern. Enthält Aufnahmedaten, Favoriten und Alben. Ausgeblendete und zuletzt gelöschte Fotos werden gespeichert, aber nicht angezeigt.',
  },
  outlook: {
    name: 'Outlook',
    steps: [
      'Wähle im klassischen Outlook für Windows Datei › Öffnen und Exportieren › *Importieren/Exportieren* › In Datei exportieren › *Outlook-Datendatei (.pst)*. Wähle dein Konto mit allen Unterordnern.',
      'Oder öffne auf Outlook.com Einstellungen › Allgemein › Datenschutz und Daten › *Postfach exportieren*.',
      'Ziehe die *PST*-Datei hierher. Einzelne *MSG*-Dateien gehen auch.',
    ],
    about: 'Dauert in Outlook Minuten, auf Outlook.com bis zu einigen Tagen. Enthält E-Mails, Termine, Kontakte, Aufgaben und Notizen. OST-Dateien und OLM-Dateien vom Mac lassen sich nicht importieren.',
  },
  appleNotes: {
    name: 'Apple Notizen',
    steps: [
      'Beende auf einem Mac die App Notizen. Wähle im Finder Gehe zu › *Gehe zum Ordner* und gib *~/Library/Group Containers* ein.',
      'Kopiere den Ordner *group.com.apple.notes* auf den Schreibtisch, komprimiere die Kopie und ziehe die ZIP-Datei hierher.',
      'Ohne Mac: Sichere dein iPhone, ohne *Lokales Backup verschlüsseln* einzuschalten. Suche im Ordner *4f* des Backups die Datei, deren Name mit *4f98687d* beginnt, und ziehe sie hierher.',
      'Oder fordere auf privacy.apple.com *iCloud-Notizen* an und ziehe die ZIP-Datei hierher. Diese Kopie enthält keine Tabellen.',
    ],
    about: 'Dauert einige Minuten, bei Apple bis zu sieben Tage. Von gesperrten Notizen bleibt nur der Titel, gelöschte werden ausgelassen. Im iPhone-Backup können Notizen fehlen, die in iCloud liegen.',
  },
  evernote: {
    name: 'Evernote',
    steps: [
      'Klicke in der Evernote-App für Windows oder Mac mit der rechten Maustaste auf ein Notizbuch und wähle *Notizbuch exportieren*.',
      'Wähle das Format *ENEX* mit allen Notizattributen.',
      'Wiederhole das für jedes Notizbuch und ziehe die Dateien hierher.',
    ],
    about: 'Sofort verfügbar. Enthält Schlagwörter, Standorte und Anhänge. Verschlüsselter Text wird ausgelassen; entschlüssle ihn daher vor dem Export.',
  },
}

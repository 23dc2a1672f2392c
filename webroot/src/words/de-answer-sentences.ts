import { embolden, type Phrases, type SidePhrases, type Topic } from './answer-phrases'
import { FEMININE_QUANTITIES, toDative, TOPICS } from './de-answer-nouns'
import type { sentences as english } from './en-answer-sentences'
import { count } from './format'

const HOLDERS: Partial<Record<Topic, string>> = { events: 'dein Kalender', birthdays: 'dein Adressbuch' }

/** The period comes first, so that its year does not stand next to the amount. */
const beginSentence = (p: Phrases, verb: string, subject = 'du'): string => `${p.when ? `${p.when} ${verb} ${subject}` : `${subject} ${verb}`} ${p.hours}`

const describeConditions = (p: Phrases): string => `${p.object} ${p.where} ${p.hours} ${p.when}`
const formatTimes = (n: number): string => embolden(['laut deinen Daten nie', 'einmal', 'zweimal'][n] ?? `${count(n)}-mal`)
const listSides = (sides: SidePhrases[]): string => new Intl.ListFormat('de').format(sides.map(({ name, amount }) => `${name} (${amount})`))
const chooseStem = ({ query }: Phrases): string => (query.operation === 'first' ? 'erst' : query.operation === 'next' ? 'nächst' : 'letzt')
const chooseAdverb = ({ query }: Phrases): string => (query.operation === 'first' ? 'erstmals' : 'zuletzt')

function nameRecord(p: Phrases, ...adjectiveStems: string[]): string {
  const [one, , ending] = TOPICS[p.topic]
  return `${ending === 'e' ? 'Deine' : 'Dein'} ${adjectiveStems.map((stem) => stem + ending).join(' ')} ${one} ${describeConditions(p)}`
}

/** A name of two words begins with an adjective, as in "Systolischer Blutdruck". */
function nameQuantity({ quantity }: Phrases): string {
  const name = quantity?.name.replace(/^\S+ /, (adjective) => adjective.toLowerCase()) ?? ''
  return `${FEMININE_QUANTITIES.includes(quantity?.code ?? '') ? 'deine' : 'dein'} ${name}`
}

const beginQuantity = (p: Phrases, verb: string): string =>
  `${beginSentence(p, verb, nameQuantity(p))} ${p.query.subject === 'workouts' ? `bei ${toDative(TOPICS[p.topic][1])}` : ''} ${p.object} ${p.where}`

function beginComparison(p: Phrases): string {
  const { operation, measure } = p.query
  if (p.quantity) return `${beginSentence(p, 'war', nameQuantity(p))} ${operation === 'average' ? 'im Durchschnitt' : ''}`
  return beginSentence(p, 'war', operation === 'average' ? 'der Durchschnitt' : measure === 'amount' ? 'der Betrag' : measure === 'distance' ? 'die Strecke' : measure === 'duration' ? 'die Gesamtdauer' : 'die Anzahl')
}

function chooseVerb({ topic, query }: Phrases): string {
  if (query.direction === 'sent') return topic === 'call' ? 'getätigt' : 'gesendet'
  return query.direction === 'received' ? 'erhalten' : TOPICS[topic][3]
}

const state = (p: Phrases, what: string, verb: string): string => `${beginSentence(p, 'hast')} ${what} ${p.object} ${p.where} ${verb}.`

function stateDuration(p: Phrases, amount: string): string {
  const many = TOPICS[p.topic][1]
  if (p.topic === 'plays') return state(p, p.object.startsWith('von ') ? amount : `${amount} Audio`, 'gehört')
  if (p.topic === 'watches') return state({ ...p, object: p.query.title ? p.object.replace(/^von /, '') : `Videos ${p.object}` }, `${amount} lang`, 'geschaut')
  if (p.query.subject === 'watches') return state(p, `${amount} lang ${many}`, 'geschaut')
  if (p.topic === 'call' && !p.query.direction && !p.query.bounded) return state(p, amount, 'telefoniert')
  return p.topic === 'sleep' ? state(p, amount, 'geschlafen') : state(p, `${amount} mit ${toDative(many)}`, 'verbracht')
}

export const sentences: typeof english = {
  average: (amount, unit) => `durchschnittlich ${amount} pro ${unit}`,
  moving: (route) => `unterwegs (${route})`,
  means: { day: 'Tagesmittel', workout: 'Mittelwert des Trainings' },
  stayed: (p, where) => `${beginSentence(p, 'warst')} ${embolden(where)}.`,

  occasion(p, day, isFuture) {
    const { direction, person } = p.query
    if (p.topic === 'visits' && p.where && !p.object) return `${beginSentence(p, 'warst')} ${chooseAdverb(p)} am ${day} ${p.where}.`
    if (p.topic === 'encounters' && person) return `${beginSentence(p, 'hast')} ${person} ${chooseAdverb(p)} am ${day} ${p.where} gesehen.`
    if (p.topic === 'homes') return p.where ? `${beginSentence(p, 'bist')} ${chooseAdverb(p)} am ${day} ${p.where} gezogen.` : `${nameRecord(p, chooseStem(p))} ist ab dem ${day} erfasst.`
    const way = p.query.subject === 'contact' && direction && !person ? [direction === 'sent' ? 'ausgehend' : 'eingehend'] : []
    return `${nameRecord(p, chooseStem(p), ...way)} ${isFuture ? 'ist' : 'war'} am ${day}.`
  },
  birthday(p, day, isFuture, isOwn) {
    const birthday = isOwn ? `Dein ${chooseStem(p)}er Geburtstag` : `Der ${chooseStem(p)}e Geburtstag ${p.query.person ? `von ${p.query.person}` : ''}`
    return `${birthday} ${p.where} ${p.when} ${isFuture ? 'ist' : 'war'} am ${day}.`
  },
  selectedDay: (p, days, day) => `Dein ${chooseStem(p)}er Tag ${days} ${describeConditions(p)} war der ${day}.`,

  total(p, amount, unit) {
    const [, many, , , distanceVerb] = TOPICS[p.topic]
    const holder = HOLDERS[p.topic]
    if (holder) return `${beginSentence(p, 'enthält', holder)} ${unit === 'day' ? `an ${toDative(amount)} ${many}` : unit === 's' ? `${amount} an ${toDative(many)}` : amount} ${p.object} ${p.where}.`
    if (unit === 'count') return state(p, amount, chooseVerb(p))
    if (unit === 'm' && p.object) return state(p, `${amount} bei ${toDative(many)}`, 'zurückgelegt')
    if (unit === 'm') return distanceVerb ? `${beginSentence(p, 'bist')} ${amount} ${p.where} ${distanceVerb}.` : state(p, amount, 'zurückgelegt')
    if (p.topic === 'visits') return state({ ...p, where: p.where || 'an erfassten Orten' }, `${amount} ${p.object && 'bei Besuchen'}`, 'verbracht')
    if (p.topic === 'homes') return state({ ...p, where: p.where || 'an deinen erfassten Wohnsitzen' }, `${amount} ${p.object && 'in Zeiträumen'}`, 'gewohnt')
    if (p.topic === 'trips') return state(p, `${amount} auf Reisen`, 'verbracht')
    return unit === 'day' ? state(p, `an ${toDative(amount)} ${many}`, chooseVerb(p)) : stateDuration(p, amount)
  },
  selectedDays: (p, amount, days) => `${beginSentence({ ...p, hours: '' }, 'hattest')} ${amount} ${days} ${p.object} ${p.where} ${p.hours}.`,
  visited: (p, times) => `${beginSentence(p, 'warst')} ${formatTimes(times)} ${p.where}.`,
  played: (p, times) => `${beginSentence(p, 'hast')} ${p.object.replace(/^von /, '')} ${p.where} ${formatTimes(times)} gehört.`,
  met: (p, times) => `${beginSentence(p, 'hast')} ${p.object.replace(/^mit /, '')} ${p.where} ${times ? 'laut Terminen und Fotos' : ''} ${formatTimes(times)} gesehen.`,
  lived: (p, where) => `${beginSentence(p, 'hast')} ${embolden(where)} gewohnt.`,
  distinct(p, amount, by) {
    const isLocation = ['place', 'town', 'country'].includes(by)
    if (by === 'artist' || by === 'track') return state(p, amount, 'gehört')
    if ((by === 'title' && p.query.subject === 'watches') || (by === 'person' && p.topic === 'encounters')) return state(p, amount, 'gesehen')
    if (isLocation && p.topic === 'visits') return state(p, amount, 'besucht')
    if (isLocation && p.topic === 'homes') return state(p, `${by === 'place' ? 'an' : 'in'} ${toDative(amount)}`, 'gewohnt')
    return `Deine ${TOPICS[p.topic][1]} ${describeConditions(p)} verteilen sich auf ${amount}.`
  },

  extreme(p, amount, day, isFuture) {
    const stem = p.query.operation === 'largest' ? 'längst' : 'kürzest'
    if (p.topic === 'homes') return `Deine ${stem}e Zeit an einem Wohnsitz ${describeConditions(p)} dauerte ${amount} und begann am ${day}.`
    return `${nameRecord(p, stem)} ${isFuture ? 'ist' : 'war'} ${amount} lang und ${p.topic === 'sleep' ? 'endete' : isFuture ? 'beginnt' : 'begann'} am ${day}.`
  },
  extremeDay(p, amount, day) {
    const title = p.query.operation === 'largest' ? 'Dein Rekordtag' : 'Dein Tag mit dem niedrigsten Wert'
    return `${title} für ${p.topic === 'sleep' ? 'Schlaf' : TOPICS[p.topic][1]} ${describeConditions(p)} war der ${day} mit ${toDative(amount)}.`
  },
  leader(p, name, amount, isTied) {
    const isLast = p.query.operation === 'smallest'
    const place = isTied ? `Ein geteilter ${isLast ? 'letzter' : 'erster'} Platz` : isLast ? 'Der letzte Platz' : 'Platz 1'
    return `${place} ${p.quantity ? `(${p.quantity.name})` : ''} geht ${p.when} an ${name} mit ${toDative(amount)} ${p.object} ${p.where} ${p.hours}.`
  },
  bedtime: (p, hour, amount) => `${beginSentence(p, 'begann', 'dein Schlaf')} ${p.where} am häufigsten ${hour} (${amount}).`,
  countries: (p, amount, top, days) => `${beginSentence(p, 'warst')} ${p.object} ${p.where} in ${toDative(amount)}, am längsten ${top} (${days}).`,

  quantity: {
    occasion: (p, amount, day) => `${beginQuantity(p, 'wurde')} ${chooseAdverb(p)} am ${day} erfasst und lag bei ${toDative(amount)}.`,
    extreme: (p, amount, day) => `${beginQuantity(p, 'war')} am ${day} mit ${toDative(amount)} am ${p.query.operation === 'largest' ? 'höchsten' : 'niedrigsten'}.`,
    total: (p, amount) => `${beginQuantity(p, 'betrug')} ${amount}.`,
    average: (p, amount, per) => `${beginQuantity(p, 'betrug')} im Durchschnitt ${amount} ${per && `pro ${per}`}.`,
    days: (p, amount, range) => `${beginQuantity(p, range ? 'betrug' : 'wurde')} an ${toDative(amount)} ${range || 'erfasst'}.`,
  },

  money: {
    total: (p, amount) => (p.topic === 'spending'
      ? `${beginSentence(p, 'hast')} ${p.object && `für Zahlungen ${p.object}`} ${p.where} ${amount} ausgegeben.`
      : `${beginSentence(p, 'kosteten', `deine ${TOPICS[p.topic][1]}`)} ${p.object} ${p.where} ${amount}.`),
    extreme(p, amount, day) {
      const [most, least] = p.topic === 'spending' ? ['größt', 'kleinst'] : ['teuerst', 'günstigst']
      return `${nameRecord(p, p.query.operation === 'largest' ? most : least)} belief sich auf ${amount}, am ${day}.`
    },
  },

  comparison: {
    ahead: (p, winners, others) => `${beginComparison(p)} ${listSides(winners.map((side) => ({ ...side, name: embolden(side.name) })))} höher als ${listSides(others)}.`,
    equal: (p, names, amount) => `${beginComparison(p)} ${new Intl.ListFormat('de').format(names)} ${embolden('gleich')} (${amount}).`,
  },
}

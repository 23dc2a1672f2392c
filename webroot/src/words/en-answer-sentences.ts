import { embolden, type Phrases, type SidePhrases, type Topic, type ValueOf } from './answer-phrases'
import { lowerInitial, TOPICS } from './en-answer-nouns'
import { plural } from './format'

/** Where the records are kept that may lie in the future. A sentence about it needs no tense. */
const HOLDERS: Partial<Record<Topic, string>> = { events: 'Your calendar', birthdays: 'Your address book' }

const describeTime = (p: Phrases): string => `${p.hours} ${p.when}`
const describeConditions = (p: Phrases): string => `${p.object} ${p.where} ${describeTime(p)}`
const introduce = (p: Phrases): string => (p.hours || p.when ? `${describeTime(p)},` : '')
const formatTimes = (n: number): string => embolden(n === 1 ? 'once' : n === 2 ? 'twice' : plural(n, 'time'))
const listSides = (sides: SidePhrases[]): string => new Intl.ListFormat('en-GB').format(sides.map(({ name, amount }) => `${name} (${amount})`))

function nameQuantity(p: Phrases, adjective = ''): string {
  return `Your ${adjective} ${lowerInitial(p.quantity?.name ?? '')} ${p.query.subject === 'workouts' ? `during ${TOPICS[p.topic][1]}` : ''} ${describeConditions(p)}`
}

function nameResult({ query, quantity }: Phrases): string {
  if (query.operation === 'average') return `your average ${quantity ? lowerInitial(quantity.name) : ''}`
  if (quantity) return `your ${lowerInitial(quantity.name)}`
  if (query.measure === 'amount') return 'the amount'
  return query.measure === 'distance' ? 'the distance' : query.measure === 'duration' ? 'the total time' : 'the number'
}

function chooseVerb({ topic, query }: Phrases): string {
  if (query.direction === 'sent') return topic === 'call' ? 'made' : 'sent'
  return query.direction === 'received' ? 'received' : TOPICS[topic][2]
}

function stateDuration(p: Phrases, amount: string): string {
  const conditions = describeConditions(p)
  if (p.topic === 'plays') return `You listened to ${amount} ${p.object.startsWith('of ') ? '' : 'of audio'} ${conditions}.`
  if (p.topic === 'watches') return `You spent ${amount} watching ${p.query.title ? conditions.replace(/^of /, '') : `videos ${conditions}`}.`
  if (p.topic === 'sleep') return `You slept ${amount} ${conditions}.`
  return `You spent ${amount} ${p.query.subject === 'watches' ? 'watching' : 'on'} ${TOPICS[p.topic][1]} ${conditions}.`
}

/** The forms of an answer. `answers/wording.ts` chooses one, and removes the spaces that empty phrases leave in it. */
export const sentences = {
  average: (amount: string, unit: string) => `an average of ${amount} per ${unit}`,
  moving: (route: string) => `on the move (${route})`,
  means: { day: 'daily average', workout: 'average of the workout' },
  stayed: (p: Phrases, where: string) => `${introduce(p)} you were ${embolden(where)}.`,

  /** The first, last or next record. */
  occasion(p: Phrases, day: string, isFuture: boolean): string {
    const { operation, direction, person } = p.query
    if (p.topic === 'visits' && p.where && !p.object) return `${introduce(p)} you were ${operation} ${p.where} on ${day}.`
    if (p.topic === 'encounters' && person) return `You ${operation} saw ${person} ${p.where} ${describeTime(p)} on ${day}.`
    if (p.topic === 'homes') return p.where ? `${introduce(p)} you ${operation} moved ${p.where} on ${day}.` : `Your ${operation} recorded home ${describeConditions(p)} dates from ${day}.`
    const way = p.query.subject === 'contact' && direction && !person ? (direction === 'sent' ? 'outgoing' : 'incoming') : ''
    return `Your ${operation} ${way} ${TOPICS[p.topic][0]} ${describeConditions(p)} ${isFuture ? 'is' : 'was'} on ${day}.`
  },
  birthday: (p: Phrases, day: string, isFuture: boolean, isOwn: boolean) =>
    `${isOwn ? 'Your' : p.query.person ? `${p.query.person}’s` : 'The'} ${p.query.operation} birthday ${p.where} ${p.when} ${isFuture ? 'is' : 'was'} on ${day}.`,
  selectedDay: (p: Phrases, days: string, day: string) => `Your ${p.query.operation} day ${days} ${describeConditions(p)} was ${day}.`,

  total(p: Phrases, amount: string, unit: string): string {
    const [, many, , distanceVerb] = TOPICS[p.topic]
    const [conditions, holder] = [describeConditions(p), HOLDERS[p.topic]]
    if (holder) return `${holder} has ${unit === 'day' ? `${many} on ${amount}` : unit === 's' ? `${amount} of ${many}` : amount} ${conditions}.`
    if (unit === 'count') return `You ${chooseVerb(p)} ${amount} ${conditions}.`
    if (unit === 'm') return `You ${distanceVerb ?? 'travelled'} ${amount} ${p.query.mode && !distanceVerb ? `by ${p.query.mode}` : ''} ${p.object && `on ${many}`} ${conditions}.`
    if (p.topic === 'visits') return `You spent ${amount} ${p.object && `on visits ${p.object}`} ${p.where || 'at recorded places'} ${describeTime(p)}.`
    if (p.topic === 'homes') return `You lived ${p.where || 'in your recorded homes'} for ${amount} ${p.object && `in periods ${p.object}`} ${p.when}.`
    if (unit === 'day' && p.topic !== 'trips') return `You ${chooseVerb(p)} ${p.topic === 'sleep' ? 'sleep' : many} ${p.object} ${p.where} ${p.hours} on ${amount} ${p.when}.`
    return stateDuration(p, amount)
  },
  selectedDays: (p: Phrases, amount: string, days: string) => `You had ${amount} ${days} ${describeConditions(p)}.`,
  visited: (p: Phrases, times: number) => (times ? `You were ${p.where} ${formatTimes(times)} ${describeTime(p)}.` : `You have ${embolden('no recorded visits')} ${describeConditions(p)}.`),
  played: (p: Phrases, times: number) => `You played ${p.object.replace(/^of /, '')} ${formatTimes(times)} ${p.where} ${describeTime(p)}.`,
  met: (p: Phrases, times: number) => `Your appointments and photos show you ${p.object} ${formatTimes(times)} ${p.where} ${describeTime(p)}.`,
  lived: (p: Phrases, where: string) => `${introduce(p)} you lived ${embolden(where)}.`,
  distinct(p: Phrases, amount: string, by: ValueOf<'by'>): string {
    if (by === 'artist' || by === 'track') return `You listened to ${amount} ${describeConditions(p)}.`
    if (by === 'title' && p.query.subject === 'watches') return `You watched ${amount} ${describeConditions(p)}.`
    if (by === 'person' && p.topic === 'encounters') return `You saw ${amount} ${describeConditions(p)}.`
    if (['place', 'town', 'country'].includes(by) && ['visits', 'homes'].includes(p.topic)) return `You ${p.topic === 'homes' ? 'lived in' : 'visited'} ${amount} ${describeConditions(p)}.`
    return `Your ${TOPICS[p.topic][1]} ${describeConditions(p)} ${by === 'person' ? 'involved' : 'covered'} ${amount}.`
  },

  extreme(p: Phrases, amount: string, day: string, isFuture: boolean): string {
    const record = p.topic === 'homes' ? 'time in one home' : TOPICS[p.topic][0]
    const start = ['trips', 'visits', 'homes'].includes(p.topic) ? 'starting' : ''
    return `Your ${p.query.operation === 'largest' ? 'longest' : 'shortest'} ${record} ${describeConditions(p)} ${isFuture ? 'is' : 'was'} ${amount}, ${start} on ${day}.`
  },
  extremeDay: (p: Phrases, amount: string, day: string) =>
    `Your ${p.query.operation === 'largest' ? 'top' : 'lowest'} day for ${p.topic === 'sleep' ? 'sleep' : TOPICS[p.topic][1]} ${describeConditions(p)} was ${day}, with ${amount}.`,
  leader(p: Phrases, name: string, amount: string, isTied: boolean): string {
    const end = p.query.operation === 'smallest' ? 'last' : 'first'
    const quantity = p.quantity ? `for ${lowerInitial(p.quantity.name)}` : ''
    return `${name} ${isTied ? `shares ${end} place` : `ranks ${end}`} ${quantity} ${p.when}, with ${amount} ${p.object} ${p.where} ${p.hours}.`
  },
  bedtime: (p: Phrases, hour: string, amount: string) => `Your sleep ${describeConditions(p)} most often began ${hour} (${amount}).`,
  countries: (p: Phrases, amount: string, top: string, days: string) => `You were in ${amount} ${describeConditions(p)}, and spent the most time ${top} (${days}).`,

  quantity: {
    occasion: (p: Phrases, amount: string, day: string) => `${nameQuantity(p, `${p.query.operation} recorded`)} was ${amount}, on ${day}.`,
    extreme: (p: Phrases, amount: string, day: string) => `${nameQuantity(p, p.query.operation === 'largest' ? 'highest' : 'lowest')} was ${amount}, on ${day}.`,
    total: (p: Phrases, amount: string) => `${nameQuantity(p)} was ${amount}.`,
    average: (p: Phrases, amount: string, per: string) => `${nameQuantity(p, 'average')} was ${amount} ${per && `per ${per}`}.`,
    days: (p: Phrases, amount: string, range: string) => `${nameQuantity(p)} was ${range || 'recorded'} on ${amount}.`,
  },

  money: {
    total: (p: Phrases, amount: string) => (p.topic === 'spending' ? `You spent ${amount} ${p.object && 'on payments'} ${describeConditions(p)}.` : `Your ${TOPICS[p.topic][1]} ${describeConditions(p)} came to ${amount}.`),
    extreme(p: Phrases, amount: string, day: string): string {
      const [most, least] = p.topic === 'spending' ? ['largest', 'smallest'] : ['most expensive', 'cheapest']
      return `Your ${p.query.operation === 'largest' ? most : least} ${TOPICS[p.topic][0]} ${describeConditions(p)} came to ${amount}, on ${day}.`
    },
  },

  comparison: {
    ahead(p: Phrases, winners: SidePhrases[], others: SidePhrases[]): string {
      const leaders = listSides(winners.map((side) => ({ ...side, name: embolden(side.name) })))
      return `${introduce(p)} ${nameResult(p)} was higher ${leaders} than ${listSides(others)}.`
    },
    equal: (p: Phrases, names: string[], amount: string) => `${introduce(p)} ${nameResult(p)} was ${embolden('the same')} ${new Intl.ListFormat('en-GB').format(names)} (${amount}).`,
  },
}

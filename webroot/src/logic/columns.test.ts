import { expect, test } from 'vitest'
import { assignRole, formatColumns, isComplete, listRoles } from './columns'

const COLUMNS = [{ name: 'Day', role: 'booked' }, { name: 'Out', role: 'debit' }, { name: 'In', role: 'credit' }, { name: 'Shop', role: 'text' }, { name: 'Note', role: null }]
const assign = (name: string, role: string | null) => formatColumns(assignRole(COLUMNS, name, role), [])

test('a role moves to the chosen column, but a text can have several', () => {
  expect(assign('Note', 'booked')).toBe('debit=Out;credit=In;text=Shop;booked=Note')
  expect(assign('Note', 'text')).toBe('booked=Day;debit=Out;credit=In;text=Shop;text=Note')
})

test('an amount replaces the columns of both sides', () => {
  expect(assign('Note', 'amount')).toBe('booked=Day;text=Shop;amount=Note')
})

test('a mapping needs a day and an amount', () => {
  expect([COLUMNS, assignRole(COLUMNS, 'Day', null), COLUMNS.slice(0, 1)].map(isComplete)).toEqual([true, false, false])
})

test('a role that was taken away stays so', () => {
  const option = formatColumns(assignRole(COLUMNS, 'Shop', null), ['text', 'booked', 'text'])
  expect(option).toBe('booked=Day;debit=Out;credit=In;text=')
  expect(listRoles(option)).toEqual(['booked', 'debit', 'credit', 'text'])
})

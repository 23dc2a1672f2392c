import { expect, test } from 'vitest'
import { AccountStorage } from './account-storage'

test('accounts that share a browser keep separate values, and existing values are the administrator’s', () => {
  const values = new Map([['lake-uploads', 'tax.zip']])
  const load = () => new AccountStorage({ getItem: (key) => values.get(key) ?? null, setItem: (key, value) => void values.set(key, value) })
  expect(load().getItem('lake-uploads')).toBe('tax.zip')
  load().switchTo(2)
  expect(load().getItem('lake-uploads')).toBeNull()
  load().setItem('lake-uploads', 'diary.zip')
  load().switchTo(1)
  expect(load().getItem('lake-uploads')).toBe('tax.zip')
  load().switchTo(2)
  expect(load().getItem('lake-uploads')).toBe('diary.zip')
})

import { describe, expect, it } from 'vitest'
import { listFiles, listTags } from './note-parts'

describe('the parts of a note', () => {
  it('lists tags and skips what is not one', () => {
    expect(listTags({ labels: [{ name: 'coast' }, null, { name: 3 }] })).toEqual(['coast'])
    expect(listTags(undefined)).toEqual([])
  })

  it('gives a file the ID of its record', () => {
    const uuid = 'x0123456789abcdef0123456789abcdef'
    const attachments = [{ name: 'a.pdf', document: uuid }, { name: 'b.jpg', media: uuid, time: 1717236000000 }, { name: 'c.png', media: 'wrong' }, { filePath: 'keep.png' }]
    expect(listFiles({ attachments })).toEqual([
      { name: 'a.pdf', document: 'f_________8BI0VniavN7wEjRWeJq83v' }, { name: 'b.jpg', media: 'AAABj9M95QABI0VniavN7wEjRWeJq83v' }, { name: 'c.png' },
    ])
  })
})

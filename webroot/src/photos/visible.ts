import type { Attachment } from 'svelte/attachments'

/** Reports whether an element is on or near the screen. */
export const whenVisible = (report: (isVisible: boolean) => void): Attachment => (element) => {
  const observer = new IntersectionObserver((changes) => report(!!changes.at(-1)?.isIntersecting), { rootMargin: '200px' })
  observer.observe(element)
  return () => observer.disconnect()
}

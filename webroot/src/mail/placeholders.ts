/** Images up to this many pixels wide or high only make room. */
const SPACER = 16

function lengthOf(image: HTMLImageElement, side: 'width' | 'height'): string {
  const given = image.getAttribute(side)?.trim() ?? ''
  return image.style[side] || (/^\d+$/.test(given) ? `${given}px` : given)
}

/** Replaces an image that is not shown by a neutral box of its size, with its description. */
export function replaceImage(image: HTMLImageElement): void {
  const box = image.ownerDocument.createElement('span')
  const [width, height] = [lengthOf(image, 'width'), lengthOf(image, 'height')]
  const isSpacer = [width, height].some((length) => length.endsWith('px') && parseFloat(length) <= SPACER) || !(width || height || image.alt.trim())
  box.className = isSpacer && !image.alt.trim() ? 'blocked' : 'blocked visible'
  box.textContent = box.title = image.alt
  Object.assign(box.style, { width, height, float: image.style.float || image.getAttribute('align') })
  image.replaceWith(box)
}

/** Requests the images whose address the server has revealed, and replaces the others that have no source. */
export function fillImages(page: Document): void {
  for (const image of page.querySelectorAll<HTMLImageElement>('img:not([src], [data-part])')) {
    const url = URL.canParse(image.dataset.remote ?? '') ? new URL(image.dataset.remote ?? '') : undefined
    // An email must not make the browser call the lake.
    if (!url || url.host === location.host) {
      replaceImage(image)
    } else {
      image.addEventListener('error', () => replaceImage(image))
      image.src = url.href
    }
  }
}

<script lang="ts">
  import { markInDocument } from '../quotes/mark'
  import { w } from '../words'
  import { fillImages } from './placeholders'

  interface Props {
    /** Sanitised by the server. */
    html: string
    title: string
    /** Whether the user has asked for the remote images. It must not change while the frame exists. */
    loadsRemote: boolean
    imageUrl: (part: number) => Promise<string>
    onerror: (e: unknown) => void
    /** A quoted passage to mark. The plain text of the email may have one that its HTML lacks. */
    passage: string | undefined
    onmissing: () => void
  }
  /**
   * HTML email in a frame that can run no script, and request nothing but the images that the user has asked for. The frame
   * has this page's origin only so that the page can measure it and fill in its images. Never add allow-scripts.
   */
  let { html, title, loadsRemote, imageUrl, onerror, passage, onmissing }: Props = $props()

  const POLICY = "default-src 'none'; img-src data: blob:; style-src 'unsafe-inline'; form-action 'none'; base-uri 'none'"
  const STYLE = `html { background: #fff; color: #1a2027; font: 16px/1.5 system-ui, sans-serif; overflow-wrap: break-word }
    body { display: flow-root; margin: 12px; height: auto !important; min-height: 0 !important }
    img { max-width: 100%; object-fit: contain } img[src] { height: auto } pre { white-space: pre-wrap }
    blockquote[type=cite] { margin: 0; padding-inline-start: 12px; border-inline-start: 2px solid #ddd8cd }
    .blocked { display: inline-block; box-sizing: border-box; max-width: 100%; overflow: hidden; vertical-align: bottom }
    .blocked.visible { min-width: 16px; min-height: 12px; padding: 0 2px; border-radius: 2px; background: #ebedf0; color: #4c5560; font: 11px/1.2 system-ui, sans-serif }
    summary { color: #59636f; cursor: pointer }`
  /** Taller content scrolls. This also ends the growth of content that is sized relative to the frame. */
  const TALLEST = 30_000
  const SMALLEST_ZOOM = 0.5

  const content = $derived(`<meta http-equiv="x-dns-prefetch-control" content="off"><meta name="referrer" content="no-referrer"><${'style'}>${STYLE}</${'style'}><body dir="auto">${html}`)
  /** A frame with `srcdoc` inherits this page's policy, which allows no remote image. */
  const source = $derived(loadsRemote ? { src: '/mail-frame.html' } : { srcdoc: `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}">${content}` })
  let height = $state(48)
  let observer: ResizeObserver | undefined

  function foldQuotations(page: Document) {
    for (const quotation of page.querySelectorAll('blockquote[type=cite]:not(blockquote *)')) {
      const text = quotation.textContent.trim()
      if (text.length <= 300 || text === page.body.textContent.trim()) continue
      const details = page.createElement('details')
      quotation.replaceWith(details)
      details.append(Object.assign(page.createElement('summary'), { textContent: w.mail.quoted }), quotation)
    }
  }

  function onload({ currentTarget }: Event) {
    const page = (currentTarget as HTMLIFrameElement).contentDocument
    if (!page) return
    if (loadsRemote) page.documentElement.innerHTML = content
    foldQuotations(page)
    fillImages(page)
    if (passage && !markInDocument(page, passage)) onmissing()
    for (const image of page.querySelectorAll<HTMLImageElement>('img[data-part]')) imageUrl(Number(image.dataset.part)).then((url) => (image.src = url), onerror)
    const root = page.documentElement
    const measure = () => (height = Math.min(TALLEST, Math.ceil(root.getBoundingClientRect().height) + (page.defaultView?.innerHeight ?? 0) - root.clientHeight))
    // Layouts of a fixed width are scaled down to fit a phone.
    if (root.clientWidth) page.body.style.zoom = String(Math.max(SMALLEST_ZOOM, root.clientWidth / root.scrollWidth))
    observer?.disconnect()
    observer = new ResizeObserver(() => requestAnimationFrame(measure))
    observer.observe(root)
    measure()
  }

  $effect(() => () => observer?.disconnect())
</script>

<iframe {title} sandbox="allow-same-origin allow-popups allow-popups-to-escape-sandbox" referrerpolicy="no-referrer" {...source} style:height="{height}px" {onload} data-testid="mail-html"></iframe>

<style>
  iframe {
    display: block;
    width: 100%;
    border: 0;
    border-radius: var(--r);
    background: #fff;
    color-scheme: light;
  }
</style>

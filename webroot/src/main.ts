import '@fontsource-variable/inter/wght.css'
import './parts/tokens.css'
import './parts/parts.css'
import { mount } from 'svelte'
import { look } from './state/look.svelte'

const target = document.getElementById('app')
const page = location.pathname === '/share' ? import('./shared/VisitorPage.svelte') : import('./signed-in')
void Promise.all([page, look.begin()]).then(([{ default: Page }]) => target && mount(Page, { target }))

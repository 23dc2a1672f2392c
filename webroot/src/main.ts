import '@fontsource-variable/inter/wght.css'
import './parts/tokens.css'
import './parts/parts.css'
import { mount } from 'svelte'
import App from './App.svelte'
import CallbackPage from './oidc/CallbackPage.svelte'
import { CALLBACK_PATH } from './oidc/flow'
import { look } from './state/look.svelte'

const target = document.getElementById('app')
void look.begin().then(() => target && mount(location.pathname === CALLBACK_PATH ? CallbackPage : App, { target }))

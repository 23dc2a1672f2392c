import { lakeHeaders, noteHeaders } from './api/http'
import App from './App.svelte'
import { setMapCredentials } from './map/credentials'
import CallbackPage from './oidc/CallbackPage.svelte'
import { CALLBACK_PATH } from './oidc/flow'

setMapCredentials({ headers: lakeHeaders, observe: noteHeaders })

/** The page for members. Visitors of a share link load nothing of it. */
export default location.pathname === CALLBACK_PATH ? CallbackPage : App

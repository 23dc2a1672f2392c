import { contact } from '../api/people'
import { aliasText, isContactId } from '../logic/people'
import { Loaded } from '../mail/loaded.svelte'
import { w } from '../words'

/** A person ID for display, which takes a request for a contact. Create it while a component initialises. */
export class PersonName extends Loaded<string> {
  constructor(id: () => string) {
    super({ key: id, load: async (signal) => (isContactId(id()) ? (await contact(id(), signal)).name : aliasText(id())) })
  }

  get text(): string {
    return this.value || (this.isSettled ? w.people.card : '…')
  }
}

export const FOCUS_EDITOR = 'workbench.action.focusActiveEditorGroup'

/** The message with the state of "Add as Test". With a `reason`, the button is disabled. */
export interface TestButton {
  isShown: boolean
  reason?: string
}

/** The message that moves the focus to the first field. Every other string is the HTML of the page. */
export const FOCUS_FIRST_FIELD = 'focusFirstField'

/**
 * Runs in the page of an answer. It replaces the content with each message, and keeps the focus and what the user has
 * folded or unfolded. New edits are scrolled into view. A screen reader hears the verdict when it changes.
 */
export const ANSWER_SCRIPT = `
const main = document.querySelector('main')
const announcement = document.body.appendChild(document.createElement('p'))
announcement.className = 'spoken'
announcement.setAttribute('role', 'status')
const isOpenById = new Map()
const keyOf = element => element.dataset.action ?? element.getAttribute('href') ?? element.parentElement.dataset.id
const listControls = () => [...main.querySelectorAll('a, button, summary')]

main.addEventListener('click', ({ target }) => {
  const fold = target.closest('a, summary')?.matches('summary') && target.closest('details')
  if (fold) isOpenById.set(fold.dataset.id, !fold.open)
})
addEventListener('keydown', ({ key }) => {
  if (key === 'Escape') editor.postMessage({ command: '${FOCUS_EDITOR}' })
})
let focusedKey = null
main.addEventListener('focusin', ({ target }) => {
  focusedKey = keyOf(target)
})
function restoreFocus() {
  if (!document.hasFocus() || main.contains(document.activeElement)) return
  const control = listControls().find(control => keyOf(control) === focusedKey)
  ;(control ?? main.querySelector('.edit button') ?? main.querySelector('button'))?.focus({ preventScroll: true })
}
addEventListener('focus', restoreFocus)
function focusFirstField() {
  focusedKey = null
  document.activeElement.blur()
  scrollTo(0, 0)
  restoreFocus()
}
let testButton = {}
function updateTestButton() {
  main.classList.toggle('can-add-test', testButton.isShown === true)
  const button = main.querySelector('.add-test button')
  if (button) Object.assign(button, { ariaDisabled: 'reason' in testButton, title: testButton.reason ?? '' })
}
function replaceContent(html) {
  const hadEdits = main.querySelector('.edit') !== null
  main.innerHTML = html
  for (const fold of main.querySelectorAll('details')) fold.open = isOpenById.get(fold.dataset.id) ?? fold.open
  restoreFocus()
  const newEdit = !hadEdits && main.querySelector('.edit')
  if (newEdit && newEdit.getBoundingClientRect().bottom > innerHeight) newEdit.scrollIntoView()
  const verdict = [...main.querySelectorAll('h1 .label, header p')].slice(0, 2).map(part => part.textContent).join(', ')
  if (announcement.textContent !== verdict) announcement.textContent = verdict
}
addEventListener('message', ({ data }) => {
  if (typeof data === 'object') testButton = data
  else if (data === '${FOCUS_FIRST_FIELD}') focusFirstField()
  else replaceContent(data)
  updateTestButton()
})
editor.postMessage('ready')
`

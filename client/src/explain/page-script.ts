export const FOCUS_EDITOR = 'workbench.action.focusActiveEditorGroup'

/**
 * Runs in the page of an answer. It replaces the content with each message, and keeps what the user has folded or unfolded,
 * and the focus. New edits are scrolled into view. A screen reader hears the verdict when it changes.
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
addEventListener('message', ({ data: html }) => {
  const focusedKey = document.hasFocus() && main.contains(document.activeElement) && keyOf(document.activeElement)
  const hadEdits = main.querySelector('.edit') !== null
  main.innerHTML = html
  for (const fold of main.querySelectorAll('details')) fold.open = isOpenById.get(fold.dataset.id) ?? fold.open
  if (focusedKey) (listControls().find(control => keyOf(control) === focusedKey) ?? main.querySelector('button'))?.focus()
  const newEdit = !hadEdits && main.querySelector('.edit')
  if (newEdit && newEdit.getBoundingClientRect().bottom > innerHeight) newEdit.scrollIntoView()
  const verdict = main.querySelector('h1 .label')?.textContent ?? ''
  if (announcement.textContent !== verdict) announcement.textContent = verdict
})
editor.postMessage('ready')
`

/**
 * Filters the rows. Each edit of a file loads the page again, so the script keeps the filter in the `state` of
 * PANEL_SCRIPT. It is source text, because the types of the DOM are not available in the extension.
 */
export const OVERVIEW_SCRIPT = `
const filter = document.getElementById('filter')
const rows = [...document.querySelectorAll('.row')]

const hasWords = (text, words) => words.every(word => text.toLowerCase().includes(word))

// A merged row shows and explains the pairs that match. If only its ports match, that is all of them.
function filterPairs(row, words) {
  const pairs = [...row.querySelectorAll('.pair')]
  const matching = pairs.filter(pair => hasWords(pair.textContent, words))
  const shown = matching.length > 0 ? matching : pairs
  for (const pair of pairs) pair.hidden = !shown.includes(pair)
  if (shown.length > 0) explainPair(row.querySelector('.explain'), shown[0].firstElementChild)
}

function explainPair(link, pairLink) {
  link.href = pairLink.href
  link.textContent = pairLink.href.startsWith('command:whichrule.reveal') ? 'Open' : 'Explain'
  link.title = link.ariaLabel = link.textContent + ' ' + pairLink.textContent
}

function applyFilter() {
  const words = filter.value.toLowerCase().split(' ').filter(Boolean)
  for (const row of rows) {
    row.hidden = !hasWords(row.dataset.names, words)
    filterPairs(row, words)
  }
  for (const group of document.querySelectorAll('section, .row-group')) group.hidden = !group.querySelector('.row:not([hidden])')
  const count = rows.filter(row => !row.hidden).length
  document.getElementById('matches').textContent = words.length > 0 ? 'Showing ' + count + ' of ' + rows.length + ' rows.' : ''
  // The sentence is only true below the whole list.
  document.getElementById('denied').hidden = words.length > 0
}

if (state.filter?.title === document.title) {
  filter.value = state.filter.text
  applyFilter()
}
filter.addEventListener('input', () => {
  applyFilter()
  editor?.setState(Object.assign(state, { filter: { title: document.title, text: filter.value } }))
})
`

// The frame around the pages: navigation, login, colours.

import {post, remove, sessionFor} from './api.js';
import {attempt, h, hasEdits, mayDiscardEdits, show} from './dom.js';
import {overview} from './overview.js';
import {keys} from './keys.js';
import {memory} from './memory.js';
import {activity} from './activity.js';
import {shield} from './shield.js';
import {shell} from './shell.js';
import {sql} from './sql.js';

/**
 * The pages, in the order of the navigation. A page is a function: it gets its element, the session and the rest of the
 * address, and returns a function that ends it. It is shown only to users who have what it `needs`: flags of the
 * session, and commands. Another page is one more line here.
 */
const PAGES = [
  {path: 'overview', name: 'Overview', open: overview, needs: 'watch'},
  {path: 'keys', name: 'Keys', open: keys},
  {path: 'memory', name: 'Memory', open: memory, needs: 'watch'},
  {path: 'shield', name: 'Shield', open: shield, needs: 'shield'},
  {path: 'activity', name: 'Activity', open: activity, needs: 'inspect'},
  {path: 'shell', name: 'Command line', open: shell},
  {path: 'sql', name: 'SQL', open: sql, needs: ['sql', 'SCAN']},
];

const top = document.getElementById('top');
const main = document.getElementById('main');
let session;
let end = () => {};

// ---- colours

const THEMES = {auto: 'Colours: as the system', light: 'Colours: light', dark: 'Colours: dark'};

function theme() {
  return localStorage.getItem('torc-theme') ?? 'auto';
}

function paint() {
  document.documentElement.dataset.theme = theme();
}

function nextTheme(event) {
  const names = Object.keys(THEMES);
  localStorage.setItem('torc-theme', names[(names.indexOf(theme()) + 1) % names.length]);
  paint();
  event.target.title = THEMES[theme()];
  event.target.textContent = {auto: '◐', light: '☀', dark: '☾'}[theme()];
}

// ---- navigation

function pages() {
  return PAGES.filter(({needs}) => [needs ?? []].flat().every(need => session?.[need] || session?.may(need)));
}

/** Returns the page that the address names, or else the first one that the user can use. */
function place() {
  const [path, ...rest] = location.hash.replace(/^#\/?/, '').split('/');
  const page = pages().find(other => other.path === path);
  return page ? {page, rest: rest.join('/')} : {page: pages()[0], rest: '', isOther: true};
}

function isReader() {
  return !session.operate && session.commands.every(name => ['MULTI', 'TYPE', 'SCAN'].includes(name));
}

function frame() {
  const here = place().page;
  const isProduction = /^prod/i.test(session?.environment ?? '');
  document.documentElement.classList.toggle('production', isProduction);
  show(top,
      h('a', {class: 'brand', href: '#/'}, h('img', {src: 'icon.svg', alt: ''}), 'Torc'),
      session && h('nav', {'aria-label': 'Pages'}, pages().map(page =>
        h('a', {href: `#/${page.path}`, 'aria-current': page === here ? 'page' : undefined}, page.name))),
      h('span', {class: 'space'}),
      session?.environment && h('span', {class: 'environment'}, session.environment),
      session && isReader() && h('span', {class: 'badge'}, 'read only'),
      h('button', {class: 'icon', title: THEMES[theme()], 'aria-label': 'Colours', onclick: nextTheme},
          {auto: '◐', light: '☀', dark: '☾'}[theme()]),
      session && h('button', {class: 'icon wide', title: 'Switch user', onclick: async () => await mayDiscardEdits() && login()},
          session.user));
}

function open() {
  end();
  end = () => {};
  if (!session) {
    return;
  }
  frame();
  const {page, rest, isOther} = place();
  if (isOther) {
    history.replaceState(null, '', `#/${page.path}`);
  }
  document.title = `${page.name} – Torc${session.environment ? ` (${session.environment})` : ''}`;
  const element = h('div', {class: `page ${page.path}`});
  show(main, element);
  end = page.open(element, session, rest) ?? (() => {});
}

// ---- login

/** @param done runs once the console has accepted the login */
function loginForm(message, done, extraButton) {
  const error = h('p', {class: 'error', role: 'alert'}, message);
  const form = h('form', {class: 'login card', onsubmit: async event => {
    event.preventDefault();
    const data = new FormData(form);
    const button = form.querySelector('button');
    button.disabled = true;
    try {
      await post('v1/session', {
        user: data.get('user'), password: data.get('password'), readOnly: data.get('look') === 'on'});
      await done();
    } catch (failure) {
      error.textContent = failure.message;
    } finally {
      button.disabled = false;
    }
  }},
  h('h1', {}, 'Log in'),
  h('p', {class: 'muted'}, 'Use your server credentials.'),
  h('label', {}, 'Name', h('input', {name: 'user', autocomplete: 'username', placeholder: 'default'})),
  h('label', {}, 'Password', h('input', {name: 'password', type: 'password', autocomplete: 'current-password'})),
  h('label', {class: 'check'}, h('input', {name: 'look', type: 'checkbox'}), 'Read-only session'),
  error,
  h('button', {class: 'main'}, 'Log in'),
  extraButton);
  return form;
}

function login(message) {
  end();
  end = () => {};
  const before = session;
  session = undefined;
  frame();
  const form = loginForm(message, start, before && h('button', {type: 'button', class: 'plain', onclick: async () => {
    await attempt(() => remove('v1/session'));
    await start();
  }}, 'Log out'));
  show(main, form);
  form.elements.user.focus();
}

/** Asks for a new login. If the page may hold typed text, it stays, and the form opens in a dialog above it. */
function sessionEnded() {
  const message = 'Your session has ended.';
  if (!session || document.querySelector('.login')) {
    return;
  }
  if (!hasEdits() && !document.querySelector('dialog[open] input, .sql textarea')) {
    login(message);
    return;
  }
  const dialog = h('dialog', {class: 'sheet', 'aria-label': 'Log in', onclose: () => dialog.remove()},
      loginForm(`${message} What you have typed is kept.`, async () => {
        const next = await sessionFor();
        dialog.close();
        dialog.remove(); // the close event may wait for the next frame
        if (next.user !== session.user && await mayDiscardEdits(document.body)) {
          document.querySelectorAll('dialog[open]').forEach(other => other.close());
          session = next;
          open();
        } else {
          Object.assign(session, next); // the pages keep their state by this object
          frame();
        }
      }));
  document.body.append(dialog);
  dialog.showModal();
}

async function start() {
  try {
    session = await sessionFor();
    open();
  } catch (error) {
    if (error.status === 401) {
      login();
    } else {
      frame();
      show(main, h('div', {class: 'card problem'},
          h('h1', {}, error.status === 403 ? 'Access is denied' : 'The servers cannot be asked'), h('p', {}, error.message),
          h('button', {class: 'main', onclick: start}, 'Try again')));
    }
  }
}

document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault(); // the address's fragment names the page, and has to stay
  main.focus();
});
window.addEventListener('hashchange', async event => {
  if (!hasEdits() || await mayDiscardEdits()) {
    open();
  } else {
    history.pushState(null, '', event.oldURL);
  }
});
window.addEventListener('beforeunload', event => hasEdits(document.body) && event.preventDefault());
window.addEventListener('torc-login', sessionEnded);
paint();
start();

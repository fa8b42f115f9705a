// What an axis of a chart measures: where its ticks stand, and how its values read.

import {bytes, clock, micros, number} from './dom.js';

/** Returns the smallest of 1, 2, 5, 10, 20 … that is not below a value. */
function decimalStep(least) {
  const power = 10 ** Math.floor(Math.log10(least));
  return power * [1, 2, 5, 10].find(factor => factor * power >= least * 0.999);
}

const CLOCK_STEPS = [10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600].map(seconds => seconds * 1000);
const withoutZero = text => text.replace(/\.0(?!\d)/, '');
const compact = new Intl.NumberFormat('en', {notation: 'compact', maximumFractionDigits: 1});
const short = value => compact.format(value).replace('K', 'k');

/**
 * A unit has `step(least)`, the next round distance of ticks; `tick(value, step)`, a short text for the axis;
 * `text(value)`, an exact one; and `least`, the lowest top of an axis.
 */
export const UNITS = {
  count: {step: least => Math.max(1, decimalStep(least)), tick: short, text: number, least: 2},
  rate: {
    step: least => Math.max(1, decimalStep(least)),
    tick: value => `${short(value)}/s`,
    text: value => `${value > 0 && value < 10 ? withoutZero(value.toFixed(1)) : number(value)}/s`,
    least: 2,
  },
  /** From 0 to 1. */
  share: {
    step: least => least > 0.1 && least <= 0.25 ? 0.25 : decimalStep(least),
    tick: value => `${withoutZero((100 * value).toFixed(1))} %`,
    text: value => `${withoutZero((100 * value).toFixed(1))} %`,
    least: 1,
  },
  bytes: {
    step: least => 2 ** Math.max(0, Math.ceil(Math.log2(least))),
    tick: value => withoutZero(bytes(value)),
    text: bytes,
    least: 1024,
  },
  micros: {step: decimalStep, tick: value => value ? withoutZero(micros(value)) : '0', text: micros, least: 10},
  /** Unix milliseconds. */
  time: {
    step: least => CLOCK_STEPS.find(step => step >= least) ?? CLOCK_STEPS.at(-1),
    tick: (value, step) => clock(value).slice(0, step < 60_000 ? 8 : 5),
    text: clock,
    least: 60_000,
  },
};

/**
 * Lays an axis out between two pixels.
 *
 * @param axis {unit, from, to, ticks, isLog}. It begins at 0, and ends at a round value above `most`, unless it says so
 * @param gap fewest pixels between ticks
 * @returns from, to, ticks as {value, text}, and `at`, which gives a value's pixel
 */
export function scale(axis, most, firstPixel, lastPixel, gap) {
  const from = axis.from ?? 0;
  const end = axis.to ?? Math.max(most, from + axis.unit.least);
  const step = axis.unit.step((end - from || 1) / Math.max(1, Math.floor(Math.abs(lastPixel - firstPixel) / gap)));
  const to = axis.to ?? Math.ceil(end / step) * step;
  const first = Math.ceil(from / step);
  const values = axis.ticks
      ?? Array.from({length: Math.floor(to / step + 1e-9) - first + 1}, (_, i) => (first + i) * step);
  const bend = axis.isLog ? Math.log : value => value;
  return {
    from,
    to,
    ticks: values.map(value => ({value, text: axis.unit.tick(value, step)})),
    at: value => firstPixel + (lastPixel - firstPixel) * (bend(value) - bend(from)) / (bend(to) - bend(from) || 1),
  };
}

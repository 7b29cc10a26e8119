import { expect, test } from 'vitest';
import type { ServiceInstance } from '#features/project/model/micro/service.ts';
import { figuresOf } from './service-figures.ts';

const ENDPOINT = { name: 'get', subject: 'get', queue: 'q', requests: 0, errors: 0, lastError: null, averageMs: null };
const INSTANCE = { id: 'a', version: '1.0.0', description: '', started: null, seenAt: 0, isGone: false };
const reported: ServiceInstance = { ...INSTANCE, endpoints: [{ ...ENDPOINT, requests: 5, averageMs: 2 }] };
const late: ServiceInstance = { ...INSTANCE, id: 'b', endpoints: [{ ...ENDPOINT, hasUnknownFigures: true }] };
const unnamed: ServiceInstance = { ...INSTANCE, id: 'c', endpoints: [], hasUnknownEndpoints: true };

test.for([
  [[reported], { endpoints: '1', requests: '5', errors: '0' }],
  [[late], { endpoints: '1', requests: 'unknown', errors: 'unknown', meanTime: 'unknown' }],
  [[reported, late], { requests: '≥ 5', errors: 'unknown', meanTime: 'unknown' }],
  [[unnamed], { endpoints: 'unknown', requests: 'unknown' }],
] as const)('figures that an instance has not reported are unknown, not 0: %#', ([instances, figures]) => {
  expect(figuresOf({ name: 'shop', instances: [...instances] })).toMatchObject(figures);
});

// The made-up town: a market square with streets around it and streets that lead to it, a park, a river and a lake, and the
// land around. Positions are metres to the east and north of the square.
const SQUARE = [15.55, 49.65];
const METRES_PER_DEGREE = 111_320;

const RINGS = [110, 260, 420, 590, 780];
const SPOKES = 12;
/** Rings and spokes between which the park lies. */
const PARK = { from: 1, to: 3, first: 1, last: 3 };
const HORIZON = 60_000;

const RING_NAMES = ['Market Square', 'Old Wall', 'Linden Row', 'Mill Ring', 'Outer Ring'];
const SPOKE_NAMES = ['North Road', 'Garden Lane', 'Park Street', 'Abbey Lane', 'Station Road', 'Baker Street',
  'South Road', 'School Lane', 'Bridge Street', 'Weaver Lane', 'Church Street', 'Hill Street'];

/** Degrees of a position. Nothing in an old town is quite straight. */
function degrees([east, north]) {
  const x = east + 28 * Math.sin(north / 230) + 12 * Math.sin(east / 90);
  const y = north + 34 * Math.sin(east / 260 + 1);
  return [SQUARE[0] + x / (METRES_PER_DEGREE * Math.cos((SQUARE[1] * Math.PI) / 180)), SQUARE[1] + y / METRES_PER_DEGREE];
}

const line = (points) => ({ type: 'LineString', coordinates: points.map(degrees) });
const point = (position) => ({ type: 'Point', coordinates: degrees(position) });
const polygon = (points) => ({ type: 'Polygon', coordinates: [[...points, points[0]].map(degrees)] });

/** Position at a distance from the square, in the direction of a spoke or between two. */
const polar = (distance, spoke) => {
  const angle = (2 * Math.PI * (spoke + 0.18 * Math.sin(2.4 * spoke))) / SPOKES;
  return [distance * Math.sin(angle), distance * Math.cos(angle)];
};
const steps = (from, to, count) => Array.from({ length: count + 1 }, (_, i) => from + ((to - from) * i) / count);
const arc = (distance, from, to) => steps(from, to, Math.ceil((to - from) * 4)).map((spoke) => polar(distance, spoke));
const blob = ([east, north], radius) =>
  steps(0, 2 * Math.PI, 24).slice(1).map((angle) => {
    const distance = radius * (1 + 0.22 * Math.sin(3 * angle + east) + 0.12 * Math.sin(5 * angle + north));
    return [east + distance * Math.sin(angle), north + distance * Math.cos(angle)];
  });

/** The river flows past the old town in the west. */
const river = (north) => -1000 + 160 * Math.sin(north / 700) + 2500 * Math.sin(north / 16_000);
const riverBank = (side) => steps(-HORIZON, HORIZON, 800).map((north) => [river(north) + side * 24, north]);

const isPark = (ring, spoke) => ring >= PARK.from && ring < PARK.to && spoke >= PARK.first && spoke < PARK.last;

function streets() {
  const rings = RINGS.map((distance, ring) => ({
    what: ring === RINGS.length - 1 ? 'secondary' : 'street',
    name: RING_NAMES[ring],
    minZoom: ring === RINGS.length - 1 ? 9 : 12,
    geometry: line(ring === 2 ? arc(distance, PARK.last, PARK.first + SPOKES) : arc(distance, 0, SPOKES)),
  }));
  const spokes = SPOKE_NAMES.map((name, spoke) => {
    const isLong = spoke % 4 === 0;
    const ends = spoke === 2 ? [RINGS[0], RINGS[PARK.from]] : [RINGS[0], isLong ? 3000 : RINGS.at(-1)];
    return {
      what: isLong ? 'primary' : 'street',
      name,
      minZoom: isLong ? 7 : 12,
      geometry: line(steps(...ends, 12).map((distance) => polar(distance, spoke))),
    };
  });
  return [...rings, ...spokes];
}

/** Houses stand in two rows in each block, with their fronts to the streets. */
function houses() {
  const found = [];
  for (let ring = 0; ring < RINGS.length - 1; ring++) {
    for (let spoke = 0; spoke < SPOKES; spoke++) {
      for (const front of isPark(ring, spoke) ? [] : [RINGS[ring] + 12, RINGS[ring + 1] - 26]) {
        const count = Math.floor((front * 2 * Math.PI) / SPOKES / 26);
        for (let i = 1; i < count; i++) {
          const [from, to] = [spoke + (i - 0.1) / count, spoke + (i + 0.66) / count];
          const depth = 13 + ((i * 7 + ring * 5 + spoke * 3) % 6);
          const corners = [polar(front, from), polar(front, to), polar(front + depth, to), polar(front + depth, from)];
          found.push({ what: 'building', minZoom: 14, geometry: polygon(corners) });
        }
      }
    }
  }
  return found;
}

function park() {
  const edge = [...arc(RINGS[PARK.from] + 10, PARK.first + 0.06, PARK.last - 0.06), ...arc(RINGS[PARK.to] - 10, PARK.first + 0.04, PARK.last - 0.04).reverse()];
  const path = (points) => ({ what: 'path', minZoom: 13, geometry: line(points) });
  return [
    { what: 'park', minZoom: 10, geometry: polygon(edge) },
    { what: 'water', minZoom: 13, geometry: polygon(blob(polar(470, 2.3), 38)) },
    { what: 'parkName', name: 'Abbey Park', minZoom: 13, geometry: point(polar(370, 1.7)) },
    path(steps(RINGS[1], RINGS[3], 8).map((distance) => polar(distance, 2 + 0.2 * Math.sin(distance / 50)))),
    path(arc(400, PARK.first, PARK.last)),
  ];
}

/** Twelve venues line Baker Street, twenty metres apart. */
const venues = () =>
  ['Golden Goose', 'Daily Bread', 'Crown', 'Mill Wheel', 'Crust', 'Swan', 'Old Oak', 'Rye & Co', 'Bell', 'Anchor', 'Crumbs', 'Stag']
    .map((name, i) => ({ what: ['restaurant', 'bakery', 'hotel'][i % 3], name, minZoom: 14, geometry: point(polar(500 + 20 * i, 5.03)) }));

function land() {
  const towns = [[[14_000, 9000], 'Eastbrook'], [[-18_000, -11_000], 'Farfield'], [[9000, -20_000], 'Southmere'], [[-24_000, 15_000], 'Westhill']];
  const woods = [[7000, 3000, 2400], [-7000, 6000, 3000], [-9000, -6000, 2600], [4000, -9000, 3200], [20_000, -4000, 5000],
    [-27_000, 2000, 5500], [16_000, 22_000, 6000], [-8000, 24_000, 4500], [-14_000, -26_000, 6500], [28_000, -24_000, 5200], [1500, 2300, 500]];
  const road = (what, minZoom, name, points) => ({ what, minZoom, name, geometry: line(points) });
  const long = (height, bend) => steps(-HORIZON, HORIZON, 90).map((east) => [east, height + bend * Math.sin(east / 14_000)]);
  return [
    { what: 'earth', minZoom: 0, geometry: polygon([[-HORIZON * 2, -HORIZON * 2], [HORIZON * 2, -HORIZON * 2], [HORIZON * 2, HORIZON * 2], [-HORIZON * 2, HORIZON * 2]]) },
    ...woods.map(([east, north, radius]) => ({ what: 'wood', minZoom: 7, geometry: polygon(blob([east, north], radius)) })),
    ...towns.map(([at]) => ({ what: 'built', minZoom: 7, geometry: polygon(blob(at, 1100)) })),
    ...towns.map(([at, name]) => ({ what: 'village', minZoom: 10, name, geometry: point(at) })),
    { what: 'built', minZoom: 7, geometry: polygon(blob([0, 0], 900)) },
    { what: 'industry', minZoom: 9, geometry: polygon([[960, 250], [1220, 250], [1220, -420], [960, -420]]) },
    { what: 'water', minZoom: 6, geometry: polygon([...riverBank(-1), ...riverBank(1).reverse()]) },
    { what: 'river', minZoom: 8, name: 'Brook', geometry: line(riverBank(0)) },
    { what: 'water', minZoom: 6, geometry: polygon(blob([380, -1250], 330)) },
    { what: 'water', minZoom: 6, geometry: polygon(blob([-16_000, 21_000], 3200)) },
    { what: 'lakeName', minZoom: 11, name: 'Millpond', geometry: point([380, -1250]) },
    { what: 'border', minZoom: 5, geometry: line(steps(-HORIZON, HORIZON, 80).map((north) => [31_000 + 2500 * Math.sin(north / 7000), north])) },
    { what: 'region', minZoom: 6, geometry: line(steps(-HORIZON, HORIZON, 60).map((east) => [east, 14_500 + 3000 * Math.sin(east / 9000)])) },
    road('motorway', 5, 'A 7', long(5200, 2600)),
    road('primary', 7, 'North Road', [polar(3000, 0), [900, 5200], [-2000, 16_000], [-8000, 40_000], [-9000, HORIZON]]),
    road('primary', 7, 'Station Road', [polar(3000, 4), [9000, -3000], [14_000, 1000], [14_000, 9000], [30_000, 16_000], [HORIZON, 20_000]]),
    road('primary', 7, 'Bridge Street', [polar(3000, 8), [-9000, -4500], [-18_000, -11_000], [-30_000, -24_000], [-HORIZON, -30_000]]),
    road('secondary', 9, 'Lake Road', [polar(780, 7), [-250, -2500], [3000, -9000], [9000, -20_000], [12_000, -HORIZON]]),
    road('secondary', 9, 'Forest Road', [polar(780, 10), [-4000, 3500], [-12_000, 6000], [-24_000, 15_000], [-HORIZON, 24_000]]),
    road('rail', 8, undefined, steps(-HORIZON, HORIZON, 100).map((north) => [900 + 6000 * (Math.cos(north / 22_000) - 1), north])),
    ...[-300, -120, 60].map((north) => road('service', 13, undefined, [[905, north], [1200, north]])),
    { what: 'quarter', minZoom: 12, name: 'Old Town', geometry: point([-60, 190]) },
    { what: 'quarter', minZoom: 12, name: 'Weavers', geometry: point(polar(660, 9.4)) },
  ];
}

/** All features: { what, name, minZoom, geometry }, large areas first. */
export const townFeatures = () => [...land(), ...park(), ...houses(), ...streets(), ...venues()];

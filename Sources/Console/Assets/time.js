// The node writes times in UTC. Here they become the viewer's, or a schedule's own.

const formats = new Map();

function partsOf(date, timeZone) {
  if (!formats.has(timeZone)) {
    const [day, hour, minute, second] = ["numeric", "2-digit", "2-digit", "2-digit"];
    const fields = { weekday: "short", year: "numeric", month: "short", day, hour, minute, second };
    const options = { ...fields, hourCycle: "h23", timeZoneName: "short", timeZone };
    formats.set(timeZone, new Intl.DateTimeFormat("en-GB", options));
  }
  const parts = formats.get(timeZone).formatToParts(date);
  return Object.fromEntries(parts.map(({ type, value }) => [type, value]));
}

// `02:30:12` today, `Sat 02:30` within six days, and `24 Dec 02:30` beyond them.
export function timeText(date, zone, now = new Date()) {
  const [at, today] = [partsOf(date, zone), partsOf(now, zone)];
  const clock = `${at.hour}:${at.minute}${date % 60000 ? `:${at.second}` : ""}`;
  let day = `${at.day} ${at.month} ${at.year === today.year ? "" : `${at.year} `}`;
  if (Math.abs(date - now) < 6 * 86400e3) day = at.day === today.day ? "" : `${at.weekday} `;
  return day + clock + (zone ? ` ${at.timeZoneName}` : "");
}

export function localize(root) {
  for (const time of root.querySelectorAll("time[datetime]:not([title])")) {
    time.title = time.textContent;
    try {
      time.textContent = timeText(new Date(time.dateTime), time.dataset.zone);
    } catch {
      // The browser does not know the zone, and UTC is not wrong.
    }
  }
  return root;
}

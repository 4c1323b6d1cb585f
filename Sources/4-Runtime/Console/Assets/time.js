// Converts the node's UTC times to the page's time zone, which this browser remembers.

const formats = new Map();
export const browserZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
let chosen = rememberedZone();

export const zone = () => chosen;

function rememberedZone() {
  try {
    const name = localStorage.getItem("zone") ?? browserZone;
    partsOf(new Date(), name);
    return name;
  } catch {
    // There is no storage, or the browser does not know that zone.
    return browserZone;
  }
}

export function chooseZone(name) {
  chosen = name;
  try {
    if (name === browserZone) localStorage.removeItem("zone");
    else localStorage.setItem("zone", name);
  } catch {
    // Without storage, the choice applies only to this page.
  }
  localize(document);
  document.dispatchEvent(new Event("zonechange"));
}

// Returns the UTC offset of the page's zone at that time, in minutes.
export function offsetAt(date) {
  const format = new Intl.DateTimeFormat("en", { timeZone: chosen, timeZoneName: "longOffset" });
  const [, sign, hours, minutes] = format.format(date).match(/GMT(.)(\d+):(\d+)/) ?? [0, "+", 0, 0];
  return (sign === "+" ? 1 : -1) * (hours * 60 + Number(minutes));
}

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

// `02:30` today, `Sat 02:30` within three days, where no weekday repeats, and `24 Dec 02:30` beyond.
// A zone other than the page's is named. The format `exact` adds seconds; `clock` and `day` show only
// the time or the date.
export function timeText(date, timeZone = chosen, now = new Date(), format = "") {
  const [at, today] = [partsOf(date, timeZone), partsOf(now, timeZone)];
  const clock = `${at.hour}:${at.minute}${format === "exact" ? `:${at.second}` : ""}`;
  if (format === "clock") return clock;
  if (format === "day") return `${at.day} ${at.month}`;
  let day = `${at.day} ${at.month} ${at.year === today.year || Math.abs(date - now) < 31 * 86400e3 ? "" : `${at.year} `}`;
  if (Math.abs(date - now) < 3 * 86400e3) day = at.day === today.day ? "" : `${at.weekday} `;
  return day + clock + (timeZone === chosen ? "" : ` ${at.timeZoneName}`);
}

export function localize(root) {
  const now = new Date();
  for (const time of root.querySelectorAll("time[datetime]")) {
    time.title ||= time.textContent;
    try {
      time.textContent = timeText(new Date(time.dateTime), time.dataset.zone, now, time.dataset.format);
    } catch {
      // The browser does not know the zone, so the time stays in UTC.
    }
  }
  return root;
}

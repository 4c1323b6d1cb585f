// Turns the choices of the cron builder into an expression, and back.

export const dayNames = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
export const allDays = [1, 2, 3, 4, 5, 6, 7];

const macros = new Map([
  ["@hourly", "0 * * * *"],
  ["@daily", "0 0 * * *"],
  ["@weekly", "0 0 * * 0"],
  ["@monthly", "0 0 1 * *"],
]);
const isWithin = (text, min, max) => /^\d\d?$/.test(text) && text >= min && text <= max;
// A cron step restarts every hour, so only divisors of 60 give equal intervals.
const dividesHour = (minutes) => minutes < 60 && 60 % minutes === 0;

function dayNumber(text) {
  if (isWithin(text, 0, 7)) return Number(text);
  const place = dayNames.findIndex((name) => name.toLowerCase() === text.toLowerCase());
  return place < 0 ? NaN : (place + 1) % 7;
}

// Monday is 1 and Sunday is 7. Returns undefined for anything but days and ascending ranges.
function readDays(field) {
  const days = new Set();
  for (const term of field.split(",")) {
    const [first, last = first, ...more] = term.split("-").map(dayNumber);
    if (more.length || !(first <= last)) return undefined;
    for (let day = first; day <= last; day += 1) days.add(day || 7);
  }
  return [...days].sort();
}

function writeDays(days) {
  if (days.length === 7) return "*";
  const numbers = days.map((day) => day % 7).sort();
  const names = numbers.map((day) => dayNames.at(day - 1).toUpperCase());
  const isRange = days.length > 2 && numbers.at(-1) - numbers[0] === days.length - 1;
  return isRange ? `${names[0]}-${names.at(-1)}` : names.join(",");
}

// An expression that no preset matches exactly is "custom".
export function read(text) {
  const custom = { preset: "custom" };
  if (!text) return { preset: "none" };
  const [, span] = text.match(/^@every ([1-9]\d{0,2})m$/) ?? [];
  if (span && !dividesHour(span)) return { preset: "minutes", every: span };
  const fields = (macros.get(text) ?? text).split(/\s+/);
  const [minute, hour, day, month, weekday] = fields;
  if (fields.length !== 5 || month !== "*") return custom;
  if (hour + day + weekday === "***") {
    const [step, every = 1] = minute.match(/^\*(?:\/(\d+))?$/) ?? [];
    if (step && dividesHour(every)) return { preset: "minutes", every };
    return isWithin(minute, 0, 59) ? { preset: "hourly", minute } : custom;
  }
  if (!isWithin(minute, 0, 59) || !isWithin(hour, 0, 23)) return custom;
  const time = `${hour.padStart(2, "0")}:${minute.padStart(2, "0")}`;
  if (day !== "*") {
    const isPlain = weekday === "*" && (day === "L" || isWithin(day, 1, 31));
    return isPlain ? { preset: "monthly", time, day: Number(day) || day } : custom;
  }
  const days = weekday === "*" ? allDays : readDays(weekday);
  return days ? { preset: days.length === 7 ? "daily" : "weekly", time, days } : custom;
}

export function write({ preset, every, minute, time, days, day }) {
  const clock = time.split(":").map(Number).reverse().join(" ");
  switch (preset) {
    case "none":
      return "";
    case "minutes":
      return dividesHour(every) ? `*${every > 1 ? `/${every}` : ""} * * * *` : `@every ${every}m`;
    case "hourly":
      return `${minute} * * * *`;
    case "monthly":
      return `${clock} ${day} * *`;
    default:
      return `${clock} * * ${writeDays(days)}`;
  }
}

/// The flags for how a job's process ends, and for reminders.
extension JobOptions {
  static let ending: [FlagRow] = [
    FlagRow(
      "keep_background", "keep-background",
      "Whether a command's background processes keep running after it has exited, as under cron."),
    FlagRow(
      "success_exit_codes", "success-exit-code",
      "An exit code that counts as success, in addition to 0; may be repeated.",
      clearFlag: "no-success-exit-codes"),
  ]

  static let reminders: [FlagRow] = [
    FlagRow(
      "notify.remind_every", "notify-remind-every",
      "Repeat a notification at this interval while the job stays unhealthy (default: never).")
  ]
}

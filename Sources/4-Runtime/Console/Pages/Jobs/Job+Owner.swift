import Messages

extension Job {
  /// Says what an edit does not affect, or how long it lasts.
  var editNote: HTML {
    if let overwriteWarning { return overwriteWarning }
    return module.isEmpty
      ? "Existing executions keep their definition, but waiting runs follow a change of hosts."
      : "Your changes remain in effect until a deployment of \(module) changes the same field."
  }

  /// The warning for forms that edit a job from a file, or its schedules. Nil if it has no owner.
  var overwriteWarning: HTML? {
    guard !owner.isEmpty else { return nil }
    return """
      <b>The next <code>clusterctl job apply</code> overwrites changes that you make here.</b> This \
      job is defined in the files of the owner <code>\(owner)</code>. To make a lasting change, edit \
      those files.
      """
  }
}

/* global window, searchWorkerSource */
// A page that is opened as a file may not start a worker from another file, but may start one from a blob.
// build.py defines the source of the search worker, which is the site's only worker.
"use strict";

if (window.location.protocol === "file:") {
  window.Worker = class extends window.Worker {
    constructor() {
      super(URL.createObjectURL(new window.Blob([searchWorkerSource])));
    }
  };
}

// What the live notebooks have besides JupyterLite, one file for each job.
import "./missing.js";
import "./keys.js";
import "./answers.js";
import "./cells.js";
import "./work.js";
import "./files.js";
import "./schedules.js";
import "./python.js";

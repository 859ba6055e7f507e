// A backup lowers its own priority. Beside other tests it would then get a twentieth of a core, and take half a minute instead of a second.
require('node:os').setPriority = () => undefined;

/** An operator's working day in a real browser. Each file makes what it needs by the browser alone, and removes it. */
import "./day/accept.js";
import "./day/address.js";
import "./day/form.js";
import "./day/navigation.js";
import "./day/node.js";
import "./day/registry.js";
import "./day/stack.js";
import "./day/task.js";
import "./day/times.js";

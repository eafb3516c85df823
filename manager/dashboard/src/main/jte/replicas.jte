@param Long count = null
<label>Tasks <input type="number" name="replicas" min="0" value="${count}" required></label>
<label class="check" data-if-zero hidden>
  <input type="checkbox" name="stop" value="1" required disabled> Yes, stop all of its tasks
</label>
<div data-consequences="/do/plan-scale" aria-live="polite"></div>

@param String label = "Type its name"
<label>${label} <input name="name" autocomplete="off" required></label>
